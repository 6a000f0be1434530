# Loads the parts of the installed agent. Each may use the constants of those before it.

$agentParts = 'State', 'ErrorCodes', 'Documents', 'Deadlines', 'Cluster', 'Sql', 'Proxy', 'Client', 'Reports', 'Health', 'ScriptProcess', 'LocalScript',
    'PrePostScripts', 'Reconnect', 'Installation', 'Removal', 'Restarts', 'Presence', 'UserWarning', 'Command', 'Permission', 'BusyInstaller', 'Drain', 'Boot', 'Request',
    'Condition', 'Agent', 'Cau', 'Enrolment', 'Setup', 'DailyChecks',
    'Package', 'Trust', 'Facts', 'Status', 'GuestSource', 'Guests', 'Quorum', 'ObservationSource', 'Observation', 'PolicyCheck', 'Offers', 'OtherUpdates'
foreach ($agentPart in $agentParts) {
    . (Join-Path $PSScriptRoot "$agentPart.ps1")
}
