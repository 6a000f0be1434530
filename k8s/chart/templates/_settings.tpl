{{/* The environment of the three services and of the bootstrap Job. */}}
{{- define "hotfleet.settings" -}}
{{- $settings := dict }}
{{- range .Files.Lines "files/hotfleet.env" }}
{{- if regexMatch "^[A-Z]" . }}
{{- $pair := splitn "=" 2 (trim .) }}
{{- $_ := set $settings $pair._0 $pair._1 }}
{{- end }}
{{- end }}

{{- $database := .Values.database }}
{{- $restoreIds := list .Values.restoreId }}
{{- if eq $database.type "external" }}
{{- $_ := set $settings "HOTFLEET_DB_HOST" (required "database.external.host must name your PostgreSQL server" $database.external.host) }}
{{- $_ := set $settings "HOTFLEET_DB_PORT" (toString $database.external.port) }}
{{- $verifies := not (empty $database.external.caSecret) }}
{{- $mode := $database.external.sslMode | default (ternary "verify-full" "prefer" $verifies) }}
{{- if ne (hasPrefix "verify-" $mode) $verifies }}
{{- fail "database.external.caSecret and the sslMode verify-full or verify-ca need each other" }}
{{- end }}
{{- $_ := set $settings "HOTFLEET_DB_SSL_MODE" $mode }}
{{- if $verifies }}
{{- $_ := set $settings "HOTFLEET_DB_SSL_ROOT_CERT" "/database-ca/ca.crt" }}
{{- end }}
{{- else if eq $database.type "included" }}
{{- $_ := set $settings "HOTFLEET_DB_SSL_MODE" "disable" }}
{{- $_ := set $settings "HOTFLEET_MONITORING_DAILY_BACKUP" (dig "backup" "enabled" true $database.included | toString) }}
{{- else if eq $database.type "cloudnativepg" }}
{{- $_ := set $settings "HOTFLEET_DB_HOST" "postgres-rw" }}
{{- if $database.cloudnativepg.recovery.from }}
{{- /* The plugin archives only into an empty folder, so each recovery has a new serverName. */}}
{{- $restoreIds = append $restoreIds $database.cloudnativepg.backup.serverName }}
{{- end }}
{{- end }}
{{- with compact $restoreIds }}
{{- $_ := set $settings "HOTFLEET_RESTORE_ID" (join "-" .) }}
{{- end }}

{{- $settings = merge $settings (include "hotfleet.providerSettings" . | fromYaml) }}

{{- with .Values.ingress.host }}
{{- $_ := set $settings "HOTFLEET_PUBLIC_URL" (print "https://" .) }}
{{- end }}
{{- if .Values.ingress.issuer }}
{{- $_ := set $settings "HOTFLEET_PUBLIC_ISSUER_FILE" "/issuer/ca.crt" }}
{{- end }}
{{- range $name, $value := .Values.settings }}
{{- /* toString would write a large number with an exponent. */}}
{{- $_ := set $settings $name (ternary $value (toJson $value) (kindIs "string" $value)) }}
{{- end }}
{{- with compact (list .Values.licensingService.ingress.host .Values.patchService.ingress.host .Values.nodeSimulator.ingress.host (get $settings "HOTFLEET_HTTP_NAMES")) }}
{{- $_ := set $settings "HOTFLEET_HTTP_NAMES" (join "," .) }}
{{- end }}
{{- toYaml $settings }}
{{- end }}

{{- define "hotfleet.providerSettings" -}}
{{- with .Values.oidc }}
{{- if .issuer }}
{{- $provider := dict "ISSUER" .issuer "KEYS" (required "oidc.keys must be the jwks_uri of oidc.issuer" .keys) "AUDIENCE" .audience "ROLES" .rolesClaim "FLEETS" .fleetsClaim "GRANTS" (join "," .grants) }}
{{- range $name, $value := $provider }}
{{- if $value }}
HOTFLEET_ACCESS_PROVIDERS_OIDC_{{ $name }}: {{ quote $value }}
{{- end }}
{{- end }}
{{- end }}
{{- end }}
{{- end }}

{{- define "hotfleet.consoleSettings" -}}
HOTFLEET_HTTP_HOST: 0.0.0.0
HOTFLEET_LICENSING_URL: http://licensing-service
HOTFLEET_PATCH_URL: http://patch-service
HOTFLEET_SIMULATOR_URL: http://node-simulator
QUARKUS_SHUTDOWN_DELAY: 10S
{{- with .Values.console.ingress.host }}
HOTFLEET_HTTP_NAMES: {{ quote . }}
{{- end }}
{{- with .Values.ingress.host }}
HOTFLEET_PUBLIC_URL: "https://{{ . }}"
{{- end }}
{{- if or .Values.ingress.host .Values.console.ingress.host }}
QUARKUS_HTTP_PROXY_PROXY_ADDRESS_FORWARDING: "true"
QUARKUS_HTTP_PROXY_ALLOW_X_FORWARDED: "true"
{{- end }}
{{- with .Values.oidc.issuer }}
HOTFLEET_OIDC_ENABLED: "true"
QUARKUS_OIDC_AUTH_SERVER_URL: {{ quote . }}
QUARKUS_OIDC_CLIENT_ID: {{ quote $.Values.oidc.clientId }}
{{- with $.Values.oidc.scopes }}
QUARKUS_OIDC_AUTHENTICATION_SCOPES: {{ join "," . | quote }}
{{- end }}
{{- if $.Values.oidc.grants }}
{{- include "hotfleet.providerSettings" $ }}
{{- end }}
{{- end }}
{{- end }}

{{/* The environment variables for the proxy, as a JSON array. Kubernetes expands $(NAME), so no password is in it. */}}
{{- define "hotfleet.proxyEnv" -}}
{{- $env := list }}
{{- with .Values.proxy }}
{{- $url := .url }}
{{- with .credentialsSecret }}
{{- $url = required "proxy.credentialsSecret needs proxy.url" $url | replace "://" "://$(PROXY_USERNAME):$(PROXY_PASSWORD)@" }}
{{- $secret := . }}
{{- range list "username" "password" }}
{{- $env = append $env (dict "name" (print "PROXY_" (upper .)) "valueFrom" (dict "secretKeyRef" (dict "name" $secret "key" .))) }}
{{- end }}
{{- end }}
{{- if $url }}
{{- $env = append $env (dict "name" "HTTPS_PROXY" "value" $url) }}
{{- $env = append $env (dict "name" "HTTP_PROXY" "value" "$(HTTPS_PROXY)") }}
{{- $env = append $env (dict "name" "NO_PROXY" "value" (prepend .noProxy "$(KUBERNETES_SERVICE_HOST)" | join ",")) }}
{{- end }}
{{- end }}
{{- toJson $env }}
{{- end }}
