name: Agent on Windows

on:
  workflow_dispatch:
  workflow_call:

permissions:
  contents: read

jobs:
  agent:
    runs-on: ${{ matrix.windows }}
    timeout-minutes: 150
    strategy:
      fail-fast: false
      matrix:
        windows: [windows-2022, windows-2025]
    defaults:
      run:
        shell: powershell
    steps:
      - uses: actions/checkout@v5
      - name: Enable Windows Update, which the runner's image disables
        run: |
          Set-Service wuauserv -StartupType Manual
          Remove-Item HKLM:\SOFTWARE\Policies\Microsoft\Windows\WindowsUpdate -Recurse -ErrorAction Ignore
          New-Item HKLM:\SOFTWARE\Policies\Microsoft\Windows\WindowsUpdate\AU -Force | Set-ItemProperty -Name NoAutoUpdate -Value 1
      - name: From the self-test to the uninstaller
        run: testing/windows/Test-WindowsAgent.ps1 -Agent $PWD/agent-windows | Tee-Object agent.txt
      - name: Judge an administrator's scripts
        if: ${{ !cancelled() }}
        run: testing/windows/Test-WindowsScriptHost.ps1 -Agent $PWD/agent-windows | Tee-Object scripts.txt
      # Remoting may work although this fails. If it does not, the next step is skipped.
      - name: Enable PowerShell remoting
        if: ${{ !cancelled() }}
        continue-on-error: true
        run: |
          Set-Service WinRM -StartupType Manual -Status Running
          Enable-PSRemoting -SkipNetworkProfileCheck -Force
      - name: Deploy through PowerShell remoting
        if: ${{ !cancelled() }}
        run: testing/windows/Test-WindowsDeployment.ps1 -Agent $PWD/agent-windows | Tee-Object deployment.txt
      - name: List a VM, and carry out commands
        if: ${{ !cancelled() }}
        run: testing/windows/Test-WindowsCommand.ps1 -Agent $PWD/agent-windows | Tee-Object command.txt
      # Last, because its update may leave a restart pending, which would defer the commands.
      - name: Prove an installation
        if: ${{ !cancelled() }}
        run: testing/windows/Test-WindowsInstallation.ps1 -Agent $PWD/agent-windows | Tee-Object installation.txt
      - name: List what has failed or was skipped
        if: ${{ !cancelled() }}
        run: |
          Select-String '^(Failed|Skipped|CONTRADICTED)' agent.txt, scripts.txt, deployment.txt, command.txt, installation.txt -CaseSensitive -ErrorAction SilentlyContinue |
            ForEach-Object { "- $($_.Line)" } | Out-File $env:GITHUB_STEP_SUMMARY -Append -Encoding utf8
      - if: ${{ !cancelled() }}
        uses: actions/upload-artifact@v4
        with:
          name: results of ${{ matrix.windows }}
          path: |
            agent.txt
            scripts.txt
            deployment.txt
            command.txt
            installation.txt
            hotfleet-proof.json
