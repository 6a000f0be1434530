#!/bin/sh
# Backs up and restores the databases of the included PostgreSQL. Each backup is a folder that is named after its time.
#
#   backup.sh daily           writes one backup on each day, and keeps the newest $KEEP
#   backup.sh now             writes one at once
#   backup.sh list
#   backup.sh restore NAME    replaces the databases; stop the services first
set -eu
umask 077
cd /backups
databases='licensing patch simulator'

# A folder gets its name only when it is complete, and older ones are deleted only then.
back_up() {
  name=$(date -u +%Y%m%dT%H%M%SZ)
  mkdir "partial-$name"
  for database in $databases; do
    pg_dump --format=custom --file="partial-$name/$database.dump" "$database"
  done
  mv "partial-$name" "$name"
  echo "wrote the backup $name"
  set -- 2*Z
  while [ $# -gt "$KEEP" ]; do
    rm -r "$1"
    shift
  done
}

# patch-service reports a problem if this time gets old. It creates the table when it first starts.
record_newest() {
  for newest in 2*Z; do :; done
  [ ! -d "$newest" ] || psql --dbname=patch --quiet <<SQL || true
select 'update daily_backup set newest = ''$newest'' where newest is distinct from ''$newest'''
where to_regclass('daily_backup') is not null \gexec
SQL
}

has_backup_of_today() {
  set -- "$(date -u +%Y%m%d)"T*Z
  [ -d "$1" ]
}

# The bootstrap Job creates this database last. Fails if it cannot be reached for ten minutes.
await_databases() {
  attempts=1
  until psql --dbname=simulator --command=select >/dev/null; do
    [ "$attempts" -lt 10 ] || return 1
    attempts=$((attempts + 1))
    pause
  done
}

# The shell handles a signal during `wait`, but not during a command in the foreground.
pause() {
  sleep 60 &
  wait
}

# A failed backup ends the container, and Kubernetes starts the next attempt.
daily() {
  trap 'exit 0' TERM
  rm -rf partial-*
  while true; do
    if ! has_backup_of_today; then
      await_databases
      back_up
    fi
    record_newest
    pause
  done
}

# After the loss of the volume, the roles are missing too. The bootstrap Job gives them their passwords.
restore() {
  for database in $databases; do
    pg_restore --list "$1/$database.dump" >/dev/null
  done
  for database in $databases; do
    psql --dbname=postgres --quiet --set=ON_ERROR_STOP=1 <<SQL
select 'create role $database login' where not exists (select from pg_roles where rolname = '$database') \gexec
drop database if exists $database;
SQL
    pg_restore --dbname=postgres --create --exit-on-error "$1/$database.dump"
  done
  echo "restored the backup $1"
}

case ${1:-} in
  daily) daily ;;
  now) back_up; record_newest ;;
  list) for name in 2*Z; do [ ! -d "$name" ] || echo "$name"; done ;;
  restore) restore "${2:?name a backup; the command list shows them}" ;;
  *) echo 'usage: backup.sh daily | now | list | restore NAME' >&2 && exit 2 ;;
esac
