package io.hotfleet.access;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jose4j.jwt.JwtClaims;
import org.jose4j.jwt.MalformedClaimException;
import org.jose4j.jwt.consumer.InvalidJwtException;
import org.jose4j.keys.resolvers.VerificationKeyResolver;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/// Gives the members of an identity provider's groups and app roles their roles in fleets, so that its tokens need no
/// claim of ours. Nothing else in a token grants access.
@NullMarked
public final class Grants implements ClaimMapping {
    private static final String ROLE = "(admin|operator|viewer)((?::[^\\s:=*,]+)*)";
    private static final Pattern GRANT = Pattern.compile("(.*\\S)\\s*=\\s*" + ROLE);
    private static final Pattern ENTRA = Pattern.compile("https://login\\.microsoftonline\\.com/([^/]+)/v2\\.0");
    private static final Pattern GUID = Pattern.compile("[0-9a-f]{8}(-[0-9a-f]{4}){3}-[0-9a-f]{12}");

    /// A distinguished name contains commas too, but each of its parts has exactly one equals sign.
    private static final Pattern DIRECTORY_GRANT = Pattern.compile(
            "\\G\\s*(S-1(?:-\\d+)+|(?i:CN=(?:(?:[^,=\\\\]|\\\\.)++,\\s*\\w+=)*?(?<=DC=))[\\w-]+)\\s*=\\s*" + ROLE
                    + "\\s*(?:,|$)");

    static final String GROUPS = "groups";

    private final String issuer;
    private final String rolesClaim;
    private final List<Grant> grants;

    /// Null unless the provider is Entra ID.
    private final @Nullable String tenant;

    private record Grant(String holder, Role role, List<String> fleets) {}

    /// @param entries each `HOLDER=ROLE` for all fleets, or `HOLDER=ROLE:FLEET:FLEET`
    /// @throws IllegalArgumentException if an entry or the issuer cannot work
    public Grants(String issuer, String rolesClaim, List<String> entries) {
        this(entries.stream().map(Grants::parse).toList(), issuer, rolesClaim);
    }

    private Grants(List<Grant> grants, String issuer, String rolesClaim) {
        Matcher entra = ENTRA.matcher(issuer);
        this.issuer = issuer;
        this.rolesClaim = rolesClaim;
        this.grants = grants;
        this.tenant = entra.matches() ? entra.group(1) : null;
        if (tenant != null && !GUID.matcher(tenant).matches()) {
            throw new IllegalArgumentException(
                    "the issuer must contain the directory (tenant) ID in lower case, not '%s'".formatted(tenant));
        }
    }

    /// For the tokens of Active Directory sessions, which licensing-service issues.
    ///
    /// @param text entries separated by commas, each with a group's SID or distinguished name as its holder
    /// @throws IllegalArgumentException if it names a group in another way, because short names are not unique
    public static Grants ofDirectory(String text) {
        List<Grant> grants = new ArrayList<>();
        Matcher parts = DIRECTORY_GRANT.matcher(text);
        int end = 0;
        while (parts.find()) {
            grants.add(grant(parts));
            end = parts.end();
        }
        if (grants.isEmpty() || !text.substring(end).isBlank()) {
            throw new IllegalArgumentException(
                    "'%s' must begin with GROUP=ROLE or GROUP=ROLE:FLEET, with a SID or distinguished name such as CN=Patching,DC=contoso,DC=example and the role admin, operator or viewer; separate grants with commas"
                            .formatted(text.substring(end).strip()));
        }
        return new Grants(grants, TokenIssuer.DIRECTORY, TokenIssuer.ROLES);
    }

    /// The groups and app roles that have a grant, as they are written.
    public List<String> holders() {
        return grants.stream().map(Grant::holder).distinct().toList();
    }

    private static Grant parse(String entry) {
        Matcher parts = GRANT.matcher(entry.strip());
        if (!parts.matches() || parts.group(1).matches(".*=\\s*(admin|operator|viewer)\\b.*")) {
            throw new IllegalArgumentException(
                    "the grant '%s' must be GROUP=ROLE or GROUP=ROLE:FLEET, with the role admin, operator or viewer; separate grants with commas"
                            .formatted(entry.strip()));
        }
        return grant(parts);
    }

    private static Grant grant(Matcher parts) {
        String id = parts.group(1).toLowerCase(Locale.ROOT);
        return new Grant(
                GUID.matcher(id).matches() ? id : parts.group(1),
                Role.valueOf(parts.group(2).toUpperCase(Locale.ROOT)),
                parts.group(3).isEmpty()
                        ? List.of(Caller.ALL_FLEETS)
                        : List.of(parts.group(3).substring(1).split(":", -1)));
    }

    /// @param keys where the provider publishes them
    public List<TokenIssuer> issuers(String audience, String keys) {
        VerificationKeyResolver published = issuer.equals(TokenIssuer.DIRECTORY)
                ? TokenIssuer.published(keys)
                : new PublishedKeys(keys, new ProviderKeysClient(System.getenv()));
        return names().stream()
                .map(name -> new TokenIssuer(name, audience, this, published, Set.of()))
                .toList();
    }

    /// Unless an application's manifest asks for version 2.0, Entra ID issues its access tokens under another name.
    private List<String> names() {
        return tenant == null ? List.of(issuer) : List.of(issuer, "https://sts.windows.net/" + tenant + "/");
    }

    /// What a token would be granted, for display only: its signature is not checked. Empty for another issuer's.
    public Optional<Caller> unverified(String token) {
        try {
            JwtClaims claims = TokenVerifier.UNCHECKED.processToClaims(token);
            return names().contains(String.valueOf(claims.getIssuer()))
                    ? Optional.of(granted(claims))
                    : Optional.empty();
        } catch (InvalidJwtException | MalformedClaimException | TokenRefused e) {
            return Optional.empty();
        }
    }

    @Override
    public Caller caller(JwtClaims claims) throws MalformedClaimException {
        // Entra ID's ID tokens have the same issuer, audience and roles, but name no client.
        if (tenant != null && !claims.hasClaim("azp") && !claims.hasClaim("appid")) {
            throw new TokenRefused("The token is an ID token; send an access token.");
        }
        Caller caller = granted(claims);
        if (caller.roles().isEmpty()) {
            boolean overage = claims.hasClaim("hasgroups")
                    || !ClaimMapping.words(claims, "_claim_names/" + GROUPS).isEmpty();
            throw new TokenRefused(
                    overage
                            ? "The user is in too many groups for the token to list them. Assign an app role, or limit the groups claim to the groups assigned to the application (docs/entra-id.md)."
                            : "None of the token's groups or app roles has a grant in Hotfleet (docs/entra-id.md).");
        }
        return caller;
    }

    private Caller granted(JwtClaims claims) throws MalformedClaimException {
        Set<String> held = new HashSet<>(ClaimMapping.words(claims, rolesClaim));
        // A single group may come as text, and its name may contain spaces.
        held.addAll(
                claims.getClaimValue(GROUPS) instanceof String group
                        ? Set.of(group)
                        : ClaimMapping.words(claims, GROUPS));
        Map<Role, Set<String>> fleets = grants.stream()
                .filter(grant -> held.contains(grant.holder()))
                .collect(Collectors.groupingBy(
                        Grant::role,
                        Collectors.flatMapping(grant -> grant.fleets().stream(), Collectors.toUnmodifiableSet())));
        Caller claimed = new AsClaimed("", rolesClaim, TokenIssuer.FLEETS).caller(claims);
        return new Caller(
                subject(claims),
                fleets.keySet(),
                fleets.values().stream().flatMap(Set::stream).collect(Collectors.toSet()),
                claimed.share(),
                claimed.boundTo(),
                fleets);
    }

    /// Entra ID's `sub` appears nowhere in its portal, whereas the object ID does. A user's name can change, so the
    /// audit trail gets both.
    private String subject(JwtClaims claims) throws MalformedClaimException {
        return subject(
                tenant != null && claims.hasClaim("oid") ? claims.getStringClaimValue("oid") : claims.getSubject(),
                Stream.of("preferred_username", "unique_name")
                        .map(claims::getClaimValueAsString)
                        .filter(Objects::nonNull)
                        .findFirst());
    }

    /// How the audit trail names a user of this issuer.
    public String subject(String id, Optional<String> name) {
        return issuer + "#" + id
                + name.map(text -> " (" + text.replaceAll("\\p{Cc}", " ") + ")").orElse("");
    }
}
