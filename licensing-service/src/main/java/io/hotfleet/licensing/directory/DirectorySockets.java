package io.hotfleet.licensing.directory;

import io.quarkus.runtime.annotations.RegisterForReflection;
import javax.net.SocketFactory;

/// Gives the JDK's LDAP client its TLS sockets. The client takes only a class name, and calls [#getDefault] by
/// reflection. It verifies the host name itself.
///
/// The named classes are those that Quarkus' LDAP extension registers for native executables.
@RegisterForReflection(
        targets = DirectorySockets.class,
        classNames = {
            Controllers.CONTEXT_FACTORY,
            "com.sun.jndi.dns.DnsContextFactory",
            "com.sun.jndi.rmi.registry.RegistryContextFactory"
        })
public abstract class DirectorySockets extends SocketFactory {
    static final ScopedValue<SocketFactory> CURRENT = ScopedValue.newInstance();

    private DirectorySockets() {}

    public static SocketFactory getDefault() {
        return CURRENT.get();
    }
}
