package io.hotfleet.rest;

import io.quarkus.runtime.annotations.RegisterForReflection;
import io.quarkus.runtime.annotations.RegisterResourceBundle;
import io.quarkus.runtime.annotations.RegisterResources;
import org.jspecify.annotations.NullMarked;

/// Lets a native executable find the JDK's data for the languages in `quarkus.locales`. Quarkus 3.33.2 registers the
/// same when it runs the compiler, but not with `quarkus.native.sources-only`, and German texts then get English dates.
///
/// A JVM ignores the service file, because its provider is in a named module.
@RegisterForReflection(
        classNames = "sun.util.resources.provider.LocaleDataProvider",
        registerFullHierarchy = false,
        methods = false,
        fields = false)
@RegisterResources(globs = "META-INF/services/sun.util.resources.LocaleData$CommonResourceBundleProvider")
@RegisterResourceBundle(bundleName = "sun.util.resources.LocaleNames", moduleName = "java.base")
@NullMarked
final class NativeLocales {
    private NativeLocales() {}

    /// Quarkus reads only one such annotation on a type.
    @RegisterResourceBundle(bundleName = "sun.util.resources.CurrencyNames", moduleName = "java.base")
    interface Currencies {}
}
