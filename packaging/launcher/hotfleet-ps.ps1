# Starts Hotfleet from PowerShell with exactly the arguments that were typed. It is not named hotfleet.ps1, which
# PowerShell would prefer to hotfleet.cmd even where the execution policy forbids scripts.
#
# PowerShell, cmd.exe and java.exe each parse a command line by rules of their own, and no quoting protects every
# character from all three. So the arguments travel in Base64, and LauncherArguments.java restores them.

# Without this, PowerShell would skip a statement that fails, and run the command with the remaining arguments.
trap { break }

$text = ''
foreach ($argument in $args) {
    if ($argument -is [Collections.ICollection]) {
        # Only the caller's text distinguishes a,b from a variable that holds two arguments.
        $items = @(foreach ($item in $argument) { $item.PSObject.ToString() })
        $typed = @(foreach ($item in $items) { '[''"]?' + [regex]::Escape($item) + '[''"]?' }) -join '\s*,\s*'
        if ($items.Count -lt 2 -or @(Get-PSCallStack)[1].Position.Text -cnotmatch "\s$typed(?![^\s;|)}])") {
            throw "An argument is a list. Quote a value that has commas ('a,b'), or pass an array as @name."
        }
        $argument = $items -join ','
    }
    # Only the wrapper remembers how a number such as 2d or 007 was written.
    if ($null -ne $argument) { $text += $argument.PSObject.ToString() }
    $text += [char] 0
}
$encoded = [Convert]::ToBase64String([Text.Encoding]::UTF8.GetBytes($text))
$launcher = Join-Path $PSScriptRoot 'hotfleet.cmd'
if ($MyInvocation.ExpectingInput) { $input | & $launcher "base64-arguments:$encoded" } else { & $launcher "base64-arguments:$encoded" }
exit $LASTEXITCODE
