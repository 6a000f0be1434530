package io.hotfleet.licensing.directory;

import io.quarkus.logging.Log;
import io.quarkus.runtime.configuration.ConfigurationException;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import javax.naming.InvalidNameException;
import javax.naming.NamingEnumeration;
import javax.naming.NamingException;
import javax.naming.PartialResultException;
import javax.naming.directory.Attribute;
import javax.naming.directory.Attributes;
import javax.naming.directory.DirContext;
import javax.naming.directory.SearchControls;
import javax.naming.directory.SearchResult;
import javax.naming.ldap.LdapName;

/// Looks up users in the domain of the domain controllers.
///
/// Values reach a filter only as arguments, which JNDI escapes. Names are passed as [LdapName], because JNDI would
/// treat a string as a URL or a composite name.
///
/// JNDI deserialises entries only in lookups and in searches that return objects. This class reads only attributes.
@SuppressWarnings("BanJNDI")
final class Accounts {
    private static final String USER = "(&(objectCategory=person)(objectClass=user)%s)";
    private static final String BY_NAME = USER.formatted("(sAMAccountName={0})");
    private static final String BY_PRINCIPAL = USER.formatted("(userPrincipalName={0})");
    private static final String BY_SID = USER.formatted("(objectSid={0})");
    private static final String DOMAIN = "defaultNamingContext";
    private static final String SID = "objectSid";
    private static final String SID_PREFIX = "S-1-";

    /// The SIDs of all security groups, including nested groups and the primary group.
    private static final String TOKEN_GROUPS = "tokenGroups";

    private final Controllers controllers;
    private final List<String> grantedGroups;
    private final Map<String, LdapName> namedGroups = new HashMap<>();
    private final Set<String> reportedMissing = ConcurrentHashMap.newKeySet();

    /// @param grantedGroups SIDs and distinguished names
    Accounts(Controllers controllers, List<String> grantedGroups) {
        this.controllers = controllers;
        this.grantedGroups = grantedGroups;
        for (String group : grantedGroups) {
            try {
                if (!group.startsWith(SID_PREFIX)) {
                    // Rebuilding the name removes the spaces after its commas.
                    namedGroups.put(group, new LdapName(new LdapName(group).getRdns()));
                }
            } catch (InvalidNameException | IllegalArgumentException e) {
                throw new ConfigurationException(
                        "hotfleet.access.directory.grants: '%s' is not a distinguished name; use the group's SID"
                                .formatted(group));
            }
        }
    }

    /// @param user as `anna`, `CONTOSO\anna` or `anna@contoso.example`
    Optional<Account> byName(String user) {
        return user.contains("@") ? find(BY_PRINCIPAL, user) : find(BY_NAME, withoutDomain(user));
    }

    Optional<Account> bySid(String sid) {
        return find(BY_SID, sid);
    }

    boolean accepts(Account account, String password) {
        return controllers.accepts(account.distinguishedName(), password);
    }

    static String withoutDomain(String user) {
        return user.replaceFirst("^[^\\\\]+\\\\(?=.)", "");
    }

    private Optional<Account> find(String filter, String value) {
        return controllers.read(directory -> {
            Attributes root = directory.getAttributes(new LdapName(""), new String[] {DOMAIN});
            LdapName domain = new LdapName(required(root, DOMAIN).get().toString());
            Set<LdapName> found =
                    search(directory, domain, filter, List.of(value)).keySet();
            return found.size() == 1
                    ? Optional.of(account(directory, domain, found.iterator().next()))
                    : Optional.empty();
        });
    }

    /// @return the SID of each entry that was found
    private static Map<LdapName, String> search(
            DirContext directory, LdapName domain, String filter, List<String> values) throws NamingException {
        SearchControls sids = new SearchControls(SearchControls.SUBTREE_SCOPE, 0, 0, new String[] {SID}, false, false);
        Map<LdapName, String> found = new HashMap<>();
        NamingEnumeration<SearchResult> results = directory.search(domain, filter, values.toArray(), sids);
        try {
            while (results.hasMore()) {
                SearchResult entry = results.next();
                found.put(new LdapName(entry.getNameInNamespace()), sid(entry.getAttributes()));
            }
        } catch (PartialResultException referrals) {
            // Every search of a domain ends with referrals to other partitions, which are not followed.
        } finally {
            results.close();
        }
        return found;
    }

    private Account account(DirContext directory, LdapName domain, LdapName name) throws NamingException {
        Attributes entry = directory.getAttributes(name, new String[] {
            SID, "sAMAccountName", "userAccountControl", "accountExpires", "pwdLastSet", TOKEN_GROUPS
        });
        Set<String> held = new HashSet<>();
        for (Object group : Collections.list(required(entry, TOKEN_GROUPS).getAll())) {
            held.add(Account.sid((byte[]) group));
        }
        Map<LdapName, String> sids = sidsOfNamedGroups(directory, domain);
        namedGroups.forEach((group, groupName) -> {
            if (held.contains(sids.get(groupName))) {
                held.add(group);
            } else if (!sids.containsKey(groupName) && reportedMissing.add(group)) {
                Log.warnf("The domain has no group %s, so its grant has no effect", group);
            }
        });
        return new Account(
                name.toString(),
                sid(entry),
                required(entry, "sAMAccountName").get().toString(),
                number(entry, "userAccountControl"),
                number(entry, "accountExpires"),
                number(entry, "pwdLastSet"),
                grantedGroups.stream().filter(held::contains).toList());
    }

    private Map<LdapName, String> sidsOfNamedGroups(DirContext directory, LdapName domain) throws NamingException {
        List<String> names =
                namedGroups.values().stream().map(LdapName::toString).toList();
        String filter = IntStream.range(0, names.size())
                .mapToObj(index -> "(distinguishedName={" + index + "})")
                .collect(Collectors.joining("", "(&(objectClass=group)(|", "))"));
        return names.isEmpty() ? Map.of() : search(directory, domain, filter, names);
    }

    private static String sid(Attributes entry) throws NamingException {
        return Account.sid((byte[]) required(entry, SID).get());
    }

    private static long number(Attributes entry, String name) throws NamingException {
        return Long.parseLong(required(entry, name).get().toString());
    }

    /// The directory omits what an account may not read. A missing flag must not pass for an enabled user.
    private static Attribute required(Attributes entry, String name) throws NamingException {
        Attribute attribute = entry.get(name);
        if (attribute == null) {
            throw new NamingException("the account may not read the attribute %s (docs/access.md)".formatted(name));
        }
        return attribute;
    }
}
