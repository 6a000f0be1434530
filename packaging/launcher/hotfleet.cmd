@echo off
rem Starts an installed Hotfleet with its own Java runtime or, if it has none, with the system's.
setlocal DisableDelayedExpansion
for %%d in ("%~dp0..") do set "ROOT=%%~fd"

set "JAVA=%ROOT%\runtime\bin\java.exe"
if exist "%JAVA%" goto start

set "JAVA=%JAVA_HOME%\bin\java.exe"
call :is_recent && goto start
for %%j in (java.exe) do set "JAVA=%%~$PATH:j"
call :is_recent && goto start
echo hotfleet: no Java 21 or newer found: install one, set JAVA_HOME, or use the windows-x64 package, which has its own 1>&2
exit /b 1

:is_recent
if not exist "%JAVA%" exit /b 1
rem This loads the main class without running it, which an older Java cannot do.
"%JAVA%" --dry-run -jar "%ROOT%\lib\cli.jar" <nul >nul 2>&1
exit /b %ERRORLEVEL%

:start
rem PowerShell decodes a program's output with the console's code page, which Java cannot see once output is redirected.
set "CODE_PAGE="
for /f "tokens=2 delims=:." %%p in ('chcp ^<nul 2^>nul') do set /a "CODE_PAGE=%%p" 2>nul
"%JAVA%" -XX:MaxRAMPercentage=75 -XX:+UseSerialGC -XX:-UseBASE64Intrinsics -Xlog:disable -XX:-PrintWarnings "-Dhotfleet.checkout=%ROOT%" "-Dhotfleet.code-page=%CODE_PAGE%" %HOTFLEET_JAVA_OPTIONS% -jar "%ROOT%\lib\cli.jar" %*
exit /b %ERRORLEVEL%
