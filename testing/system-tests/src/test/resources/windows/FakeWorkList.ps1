# Adds to FakeWindows.ps1 what the commands of a work list read: the Windows of a route, and the Azure CLI.
param([string] $Route)

# The agent must not send dates as PowerShell 5.1 writes them, but the readers of inventory files accept that form.
$global:FakeDatesAreExpected = $true

$version = $Fake.registry['HKLM:\SOFTWARE\Microsoft\Windows NT\CurrentVersion']
if ($Route -eq 'AZURE_IMAGE') { $version.CurrentBuild, $version.EditionID = '20348', 'ServerTurbine' }
if ($Route -eq 'CLIENT_POLICY') {
    $version.EditionID, $version.InstallationType = 'Enterprise', 'Client'
    $Fake.registry['HKLM:\SOFTWARE\Microsoft\PolicyManager\current\device\Update'] = @{ AllowRebootlessUpdates = 1 }
}

# The REST reference's "Machines - Get", "Virtual Machines - Get" and "Virtual Machine Extensions - List".
# az vm show moves the properties to the top level, and writes null for what is not set.
function az {
    $providers = '/subscriptions/s/resourceGroups/g/providers'
    $vm = "$providers/Microsoft.Compute/virtualMachines/$($Fake.name)"
    $arc = "$providers/Microsoft.HybridCompute/machines/$($Fake.name)"
    $get = 'rest --method get --url https://management.azure.com'
    $result = switch ("$args" -replace '\?api-version=[\d-]+$') {
        "vm show --resource-group g --name $($Fake.name) --subscription s --output json" {
            @{
                id = $vm; name = $Fake.name; type = 'Microsoft.Compute/virtualMachines'
                storageProfile = @{ imageReference = @{ publisher = 'MicrosoftWindowsServer'; offer = 'WindowsServer'; sku = '2022-datacenter-azure-edition-core' } }
                osProfile = @{ windowsConfiguration = @{ provisionVmAgent = $true; patchSettings = @{ patchMode = 'AutomaticByOS'; enableHotpatching = $null } } }
            }
        }
        "$get$vm/extensions" {
            @{ value = @(@{
                id = "$vm/extensions/WindowsHotpatch"; name = 'WindowsHotpatch'; type = 'Microsoft.Compute/virtualMachines/extensions'
                properties = @{ publisher = 'Microsoft.CPlat.Core'; type = 'WindowsHotpatch'; provisioningState = 'Succeeded' }
            }) }
        }
        "$get$arc" {
            @{
                id = $arc; name = $Fake.name; type = 'Microsoft.HybridCompute/machines'
                properties = @{
                    status = 'Connected'; licenseProfile = @{ licenseStatus = 'Licensed' }
                    osProfile = @{ windowsConfiguration = @{ patchSettings = @{ status = @{ hotpatchEnablementStatus = 'Disabled' } } } }
                }
            }
        }
        default { throw "Unknown command: az $_" }
    }
    Microsoft.PowerShell.Utility\ConvertTo-Json $result -Depth 10
}
