Register-ArgumentCompleter -Native -CommandName hotfleet, hotfleet.cmd, hotfleet-ps, hotfleet-ps.ps1 -ScriptBlock {
    param([string]$Typed, [System.Management.Automation.Language.CommandAst]$Line, [int]$Position)
    $words = @{
@WORDS@
    }
    $command = 'hotfleet'
    foreach ($element in $Line.CommandElements | Select-Object -Skip 1) {
        if ($element.Extent.EndOffset -lt $Position -and $words.ContainsKey("$command $element")) {
            $command = "$command $element"
        }
    }
    foreach ($word in $words[$command].Split(' ')) {
        if ($word.StartsWith($Typed) -and $word.StartsWith('-') -eq $Typed.StartsWith('-')) {
            [System.Management.Automation.CompletionResult]::new($word)
        }
    }
}
