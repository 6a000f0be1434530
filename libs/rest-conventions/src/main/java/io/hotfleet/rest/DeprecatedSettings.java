package io.hotfleet.rest;

import io.smallrye.config.ConfigSourceInterceptor;
import io.smallrye.config.ConfigSourceInterceptorContext;
import io.smallrye.config.ConfigValue;
import java.util.Map;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/// Reads a setting from its deprecated name unless the deployment sets the current one. A service lists a subclass in
/// `META-INF/services/io.smallrye.config.ConfigSourceInterceptor`.
@NullMarked
public abstract class DeprecatedSettings implements ConfigSourceInterceptor {
    private static final long serialVersionUID = 1L;

    /// The deprecated name of each setting, by its current name.
    protected abstract Map<String, String> deprecatedNames();

    @Override
    public @Nullable ConfigValue getValue(ConfigSourceInterceptorContext context, String name) {
        ConfigValue current = context.proceed(name);
        String deprecatedName = deprecatedNames().get(name);
        if (deprecatedName == null
                || (current != null && current.getSourceOrdinal() >= SettingsInForce.OUTSIDE_ORDINAL_MIN)) {
            return current;
        }
        ConfigValue deprecated = context.proceed(deprecatedName);
        return deprecated == null ? current : deprecated.withName(name);
    }
}
