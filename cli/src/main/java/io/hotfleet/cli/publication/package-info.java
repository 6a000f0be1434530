/// What Microsoft publishes of its updates (release information, hotpatch calendars, security updates), read from saved
/// files, and what of it the catalogue lacks, confirms or has otherwise.
package io.hotfleet.cli.publication;
