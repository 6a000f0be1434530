# The administrator's scripts without their processes, which take too long for tests that run them often. Each start is a
# call of the machine, and $Fake.exitCodes has the results. Dot-source it inside the agent's module.

$Fake.exitCodes = @{}

function Start-LocalScript([string] $Path, [hashtable] $Variables) {
    $script = [IO.Path]::GetFileNameWithoutExtension($Path)
    Invoke-Change ($Variables.OUTCOME ? "$script-$($Variables.OUTCOME)" : $script) { }
    New-FakeObject @{ Id = [int]::MaxValue; ExitCode = [int] $Fake.exitCodes[$script]; Dispose = { } }
}

function Read-ProcessOutput { '', '' }
function Get-LoadProblem { }
