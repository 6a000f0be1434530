package io.hotfleet.rest;

import java.util.Locale;

/// The problem types of all services. An error has the same type, status and title in each of them.
///
/// `docs/problems.md` is generated from this file. The comment of each constant gives the cause and, after `Fix:`, what
/// the caller can do; links are relative to `docs/`.
public enum ProblemType {
    /// A field or parameter has an invalid value.
    /// Fix: Correct the values that `errors` lists.
    INVALID(400, "The request is not valid"),
    /// The body cannot be parsed as JSON.
    /// Fix: Correct it at the position that `detail` gives.
    BAD_JSON(400, "The body is not valid JSON"),
    /// The bearer token is missing, expired, revoked or from an untrusted issuer.
    /// Fix: Send a valid [token](access.md).
    UNAUTHENTICATED(401, "Authentication required"),
    /// Active Directory did not accept the user name and password, or the session has ended.
    /// Fix: [Sign in](access.md#active-directory) again. The log of licensing-service has the reason.
    SIGN_IN_REFUSED(401, "The sign-in was refused"),
    /// The token lacks the role that the operation requires, or is limited to some fleets.
    /// Fix: Use a token with the [required role](roles.md).
    FORBIDDEN(403, "Permission denied"),
    /// A browser sent the request on behalf of another site, according to `Sec-Fetch-Site` or `Origin`.
    /// Fix: Use the console, or call the API from a program.
    FOREIGN_PAGE(403, "Cross-site request rejected"),
    /// No resource exists at this path.
    /// Fix: Check the path, and that you are calling the right service.
    NOT_FOUND(404, "Not found"),
    /// The resource does not support this HTTP method.
    /// Fix: Look up its methods in the [API description](api.md).
    METHOD_NOT_ALLOWED(405, "Method not allowed"),
    /// The resource has none of the media types in `Accept`.
    /// Fix: Change or omit that header.
    NOT_ACCEPTABLE(406, "Not acceptable"),
    /// The name or key is already in use.
    /// Fix: Choose another one, or delete the existing item first.
    CONFLICT(409, "The request conflicts with existing data"),
    /// An earlier, different request had the same `Idempotency-Key`.
    /// Fix: Use a new key for each new request.
    IDEMPOTENCY_KEY_REUSED(409, "The idempotency key was already used"),
    /// Another request changed the resource at the same time.
    /// Fix: Read it again and repeat your change.
    EDITED_AT_ONCE(409, "Concurrent modification"),
    /// The entity tag in `If-Match` is no longer current.
    /// Fix: Read the resource again and repeat your change with the new `ETag`.
    EDITED_MEANWHILE(412, "The resource has changed"),
    /// The body exceeds a [limit](limits.md) on its size or number of items.
    /// Fix: Split it into several requests.
    TOO_LARGE(413, "The request is too large"),
    /// The path and query exceed 4,096 characters.
    /// Fix: Shorten the URL.
    ADDRESS_TOO_LONG(414, "The URL is too long"),
    /// `Content-Type` is missing or is not supported by the operation.
    /// Fix: Send the media type that the [API description](api.md) lists.
    UNSUPPORTED_MEDIA_TYPE(415, "Unsupported media type"),
    /// The `Host` header is not one of the service's names.
    /// Fix: Add the name to the setting `hotfleet.http.names`.
    MISDIRECTED(421, "Unknown host name"),
    /// The caller has exceeded its [request rate](limits.md).
    /// Fix: Retry after the time in `Retry-After`.
    TOO_MANY_REQUESTS(429, "Too many requests"),
    /// The headers together exceed 60,000 characters.
    /// Fix: Send fewer or shorter headers, such as a token with fewer claims.
    HEADERS_TOO_LARGE(431, "The headers are too large"),
    /// The service failed unexpectedly.
    /// Fix: Look for the exception in the service's log, and report it.
    INTERNAL(500, "Internal error"),
    /// A [limit](limits.md) on concurrent work has been reached.
    /// Fix: Retry after the time in `Retry-After`. If it persists, raise the limit or add instances.
    OVERLOADED(503, "The service is overloaded"),
    /// PostgreSQL is unreachable, or it aborted the transaction because of a deadlock.
    /// Fix: Retry after the time in `Retry-After`. If it persists, check the database.
    DATABASE_UNAVAILABLE(503, "The database is unavailable"),
    /// The service that `detail` names did not respond.
    /// Fix: Retry after the time in `Retry-After`. If it persists, check that service.
    SERVICE_UNAVAILABLE(503, "A required service is unavailable"),
    /// A call to the Kubernetes API server failed.
    /// Fix: Retry after the time in `Retry-After`. If it persists, check the service account's permissions.
    KUBERNETES_UNAVAILABLE(503, "Kubernetes is unavailable"),
    /// The disk of the service or of the database has no free space.
    /// Fix: Free space on the disk that `detail` names.
    DISK_FULL(507, "The disk is full"),

    /// The fleet does not exist, or the token is not valid for it.
    /// Fix: Check the fleet's name and the token's fleets.
    FLEET_NOT_FOUND(404, "No such fleet"),
    /// The request would change a property that is fixed when a fleet is created.
    /// Fix: Choose another name, or delete the fleet first.
    FLEET_DIFFERS(409, "The fleet exists with another definition"),
    /// The fleet has no cluster with this name.
    /// Fix: Check the name against the fleet's clusters.
    CLUSTER_NOT_FOUND(404, "No such cluster"),
    /// The cluster was registered with different properties.
    /// Fix: Send the same definition again. In a live fleet, add and remove nodes as machines.
    CLUSTER_DIFFERS(409, "The cluster exists with another definition"),
    /// The request would change a property that is fixed when a machine is registered.
    /// Fix: Remove the machine and register it again.
    MACHINE_DIFFERS(409, "The machine exists with another definition"),
    /// `apply --prune` would remove a machine that holds a slot or has started a command.
    /// Fix: Apply again when it has finished. If the machine is gone for good, delete it first.
    MACHINE_BUSY(409, "The machine is being updated"),
    /// The files would remove a machine or a protection, or overwrite an edit. Nothing was changed.
    /// Fix: Read the dry run. Then send its `review.fingerprint`, or `yes` to accept any such loss.
    CONFIRMATION_REQUIRED(428, "The change needs a confirmation"),
    /// The request would not do what its preview showed.
    /// Fix: Look at a new preview, and confirm that.
    PREVIEW_OUTDATED(409, "The preview is out of date"),
    /// Another tool installs the fleet's updates, or a request to act now covers more than 10,000 machines.
    /// Fix: Use that tool, or narrower patterns.
    CANNOT_ACT_NOW(409, "The request cannot be carried out"),
    /// The fleet has no machine with this name.
    /// Fix: Check the name, or register the machine.
    MACHINE_NOT_FOUND(404, "No such machine"),
    /// An item of a batch names a machine that is not registered.
    /// Fix: Register the machine, or remove the item.
    UNKNOWN_MACHINE(422, "The fleet has no such machine"),
    /// The fleet is full, or the machine conflicts with its clusters or other machines.
    /// Fix: Correct what `detail` describes.
    MACHINE_REFUSED(422, "The machine was rejected"),

    /// Another machine of the fleet has the same `hardwareId`.
    /// Fix: Use that machine's name. If this is a clone, add it to the fleet under its own name before it enrols.
    HARDWARE_KNOWN(409, "The hardware ID belongs to another machine"),
    /// A machine with this name is registered with a different `hardwareId`.
    /// Fix: Choose another name, or update the hardware ID of the registered machine.
    MACHINE_NAME_TAKEN(409, "The machine name is already in use"),
    /// The onboarding token is missing, expired, revoked or used up, or the proof of the machine's key is invalid.
    /// Fix: Create a new onboarding token and [connect](licensing.md) the machine again.
    NOT_ADMITTED(401, "The machine could not be authenticated"),
    /// Hotpatching is included in the machine's edition or in its user's plan.
    /// Fix: Leave the machine out when you enable or disable licences.
    LICENCE_NOT_NEEDED(409, "The machine needs no hotpatch licence"),

    /// The catalogue does not contain this product.
    /// Fix: Use an ID from `GET /api/v1/products`.
    PRODUCT_NOT_FOUND(404, "No such product"),
    /// The catalogue does not contain this release.
    /// Fix: Check the product and KB number, or [import](vendor-data.md) the release.
    RELEASE_NOT_FOUND(404, "No such release"),
    /// An import would change a release that is already in the catalogue.
    /// Fix: If the new data is right, import it with `replace=true`.
    RELEASE_CONFLICT(409, "The release exists with different content"),
    /// Only imported releases can be deleted.
    /// Fix: Correct it with an import, or [block](bad-update.md) it.
    RELEASE_SHIPPED(409, "The release is built in"),
    /// A live fleet is installing the release or has it installed, so it cannot be deleted or lose its date.
    /// Fix: Abort its rollout to stop installing it, or correct it with `replace=true`.
    RELEASE_IN_USE(409, "The release is in use"),
    /// The import would exceed the maximum number of releases.
    /// Fix: Delete imported releases, or raise `hotfleet.releases.rows-max`.
    CATALOGUE_FULL(409, "The catalogue is full"),
    /// The report does not match the node's state or the command that it was given.
    /// Fix: Correct what `detail` describes. Retrying the same report does not help.
    REPORT_REFUSED(422, "The report was rejected"),
    /// The fleet has no rollout with this ID.
    /// Fix: Check the ID against the fleet's rollouts.
    ROLLOUT_NOT_FOUND(404, "No such rollout"),
    /// A finished rollout cannot be paused, resumed or aborted.
    /// Fix: To stop or remove its update, see [a bad update](bad-update.md).
    ROLLOUT_ENDED(409, "The rollout has ended"),
    /// The rollout does not have the named update, or none is named and it has no hotpatch.
    /// Fix: [Name the KB](undo.md#undo-a-cumulative-update-or-baseline) of a cumulative update or baseline.
    NOT_REMOVABLE(409, "The rollout has no such update to remove"),
    /// A global block cannot be lifted for a single fleet.
    /// Fix: Lift the global block.
    BLOCKED_FOR_ALL_FLEETS(409, "The update is blocked for all fleets"),
    /// No [slot](integrations/slots.md) can be granted, for the reason in `detail`.
    /// Fix: Retry after the time in `Retry-After`.
    SLOT_REFUSED(409, "The machine may not restart now"),
    /// An agent has renewed its slot too late to restart its stand-alone server within the maintenance window.
    /// Fix: Do not restart. Report `DEFERRED`, with the code `WINDOW_ENDED` if the update is installed.
    WINDOW_ENDED(409, "The maintenance window has ended"),
    /// An agent has requested its slot for a command that was [withdrawn](rules.md#withdrawn-commands).
    /// Fix: Undo the preparations, and report `DEFERRED` with the code `WITHDRAWN`.
    COMMAND_WITHDRAWN(409, "The command was withdrawn"),
    /// The fleet already has the maximum number of holds, webhooks or attachments.
    /// Fix: Delete one that is no longer needed.
    LIMIT_REACHED(409, "A limit of the fleet has been reached"),

    /// No package has this digest, or the release has no package.
    /// Fix: Check the digest, or import the [package](node.md#signed-packages).
    PACKAGE_NOT_FOUND(404, "No such package"),
    /// An import would replace the release's package.
    /// Fix: To replace it, import with `replace=true`.
    PACKAGE_DIFFERS(409, "The release already has a different package"),
    /// The import would exceed the maximum number of packages.
    /// Fix: Raise `hotfleet.packages.packages-max`.
    PACKAGES_FULL(409, "The package store is full"),
    /// Only hotpatches have packages.
    /// Fix: Check the KB number.
    NOT_A_HOTPATCH(409, "The release is not a hotpatch"),
    /// A node found no package for the hotpatch that it was offered.
    /// Fix: Import the package.
    PACKAGE_MISSING(422, "The package is missing"),
    /// The package exceeds 8 MiB.
    /// Fix: Check that the file is a Hotfleet [package](node.md#signed-packages).
    PACKAGE_TOO_LARGE(422, "The package is too large"),
    /// The SHA-256 of the package is not the expected one.
    /// Fix: Transfer the package again.
    PACKAGE_DIGEST_DIFFERS(422, "The package digest does not match"),
    /// The file uses another encoding, is truncated or has trailing bytes.
    /// Fix: Encode the package as DER.
    PACKAGE_NOT_DER(422, "The package is not DER-encoded"),
    /// The file is DER, but does not have the structure of a signed package.
    /// Fix: Rebuild it in the [package format](node.md#signed-packages).
    PACKAGE_MALFORMED(422, "The package is malformed"),
    /// The signature has an attribute that the format does not allow.
    /// Fix: Sign the package again without that attribute.
    PACKAGE_EXTRA_ATTRIBUTE(422, "The package has an unexpected attribute"),
    /// The package contains a certificate outside the signer's chain.
    /// Fix: Include only the signer's chain, without the root.
    PACKAGE_EXTRA_CERTIFICATE(422, "The package has an unexpected certificate"),
    /// The signature does not match the content.
    /// Fix: Obtain an unmodified copy of the package.
    PACKAGE_SIGNATURE_INVALID(422, "The package signature is not valid"),
    /// The signer issued its own certificate.
    /// Fix: Sign with a certificate under the trusted root.
    PACKAGE_SELF_SIGNED(422, "The package is self-signed"),
    /// The certificates do not lead to the trusted root.
    /// Fix: Sign with a certificate under that root.
    PACKAGE_CHAIN_FOREIGN(422, "The package's certificate chain is not trusted"),
    /// A certificate was not valid at the time of the timestamp.
    /// Fix: Sign again with a valid certificate.
    PACKAGE_CERTIFICATE_EXPIRED(422, "A certificate of the package has expired"),
    /// A revocation list contains one of the certificates.
    /// Fix: Sign again with a new certificate.
    PACKAGE_CERTIFICATE_REVOKED(422, "A certificate of the package is revoked"),
    /// An issuer's revocation list is missing or out of date.
    /// Fix: Update the file that `hotfleet.packages.revocation-lists` names.
    PACKAGE_REVOCATION_UNKNOWN(422, "The revocation status of the package is unknown"),
    /// The certificate is not for code signing, or not for timestamping.
    /// Fix: Use a certificate with the right extended key usage.
    PACKAGE_WRONG_USAGE(422, "A certificate of the package has the wrong key usage"),
    /// The signature has no RFC 3161 timestamp.
    /// Fix: Sign again with a timestamp.
    PACKAGE_TIMESTAMP_MISSING(422, "The package has no timestamp"),
    /// The timestamp is malformed or does not match the signature.
    /// Fix: Sign again with a new timestamp.
    PACKAGE_TIMESTAMP_INVALID(422, "The package timestamp is not valid"),
    /// The manifest cannot be parsed or is inconsistent.
    /// Fix: Correct the manifest and sign again.
    PACKAGE_MANIFEST_INVALID(422, "The package manifest is not valid"),
    /// A payload's digest differs from the one in the manifest.
    /// Fix: Rebuild the package.
    PACKAGE_PAYLOAD_DIFFERS(422, "A payload does not match the package manifest"),
    /// The manifest describes a different release.
    /// Fix: Import the package under the product and KB number in its manifest.
    PACKAGE_MANIFEST_MISMATCH(422, "The package belongs to another release"),

    /// A fleet or inventory file has an error.
    /// Fix: Correct it at the place that `detail` gives.
    FLEET_INVALID(400, "The fleet file is not valid"),
    /// A column of a table may change when or whether its servers restart, and the fleet does not exist yet.
    /// Fix: Add the options of one answer to each question in `detail`.
    QUESTION_OPEN(422, "A question about a table is open"),
    /// The new machines in `detail` could be restarted at any time, or their window has no time zone.
    /// Fix: Give them a `window` and the fleet a `zone`, or send the request with `anyTime`.
    WINDOW_MISSING(422, "A machine has no maintenance window"),
    /// The files were too large to store, or were never uploaded.
    /// Fix: Apply the files instead of the rehearsal.
    NO_INPUT(409, "The rehearsal's files were not kept"),
    /// No JSON schema has this name.
    /// Fix: Use one of the names in the [API description](api.md).
    SCHEMA_NOT_FOUND(404, "No such schema"),
    /// No rehearsal has this ID.
    /// Fix: Check the ID against `GET /api/v1/rehearsals`.
    REHEARSAL_NOT_FOUND(404, "No such rehearsal"),
    /// The rehearsal is still running, or it did not succeed.
    /// Fix: Wait until its state is `DONE`, or start it again.
    NO_REPORT(409, "The rehearsal has no report"),
    /// The limit `hotfleet.rehearsal.running-max` has been reached, or the running rehearsals need the heap.
    /// Fix: Retry after the time in `Retry-After`.
    TOO_MANY_REHEARSALS(503, "Too many rehearsals are running"),
    /// The simulator already has the maximum number of live fleets.
    /// Fix: Delete a fleet, or raise `hotfleet.fleet.fleets-max`.
    TOO_MANY_FLEETS(409, "Too many fleets"),
    /// The clock runs in real time or follows patch-service.
    /// Fix: Use a fleet with a manual clock.
    CLOCK_LIVE(409, "The fleet's clock cannot be set"),
    /// The simulated fleet has no node with this name.
    /// Fix: Check the name against the fleet's nodes.
    NODE_NOT_FOUND(404, "No such node"),
    /// Too many requests are changing the node at the same time.
    /// Fix: Retry after the time in `Retry-After`.
    NODE_BUSY(503, "The node is busy"),
    /// The node has received the maximum number of inputs.
    /// Fix: Recreate the fleet, or raise `hotfleet.fleet.inputs-max`.
    LOG_FULL(409, "The node's input log is full"),
    /// The simulated fleet does not exchange reports and commands with patch-service.
    /// Fix: Create a connected fleet, for example with `hotfleet apply --simulate`.
    NOT_CONNECTED(409, "The fleet is not connected to patch-service"),
    /// The number of simulators can only be changed in a StatefulSet.
    /// Fix: Deploy on [Kubernetes](kubernetes.md) to run several simulators.
    NOT_ON_KUBERNETES(409, "The service is not running on Kubernetes"),
    /// patch-service returned an error to node-simulator.
    /// Fix: Correct what `detail` describes.
    PATCH_SERVICE_REFUSED(502, "patch-service rejected the request");

    private static final String PREFIX = "urn:hotfleet:problem:";

    private final int status;
    private final String title;

    ProblemType(int status, String title) {
        this.status = status;
        this.title = title;
    }

    public int status() {
        return status;
    }

    public String title() {
        return title;
    }

    /// What a problem of this kind has as its `type`.
    public String urn() {
        return PREFIX + name().toLowerCase(Locale.ROOT).replace('_', '-');
    }
}
