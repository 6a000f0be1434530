package io.hotfleet.clusternode.pod;

import io.smallrye.config.ConfigSourceInterceptor;
import io.smallrye.config.ConfigSourceInterceptorContext;
import io.smallrye.config.ConfigValue;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/// Reads `hotfleet.node.*` from the deprecated `hotfleet.host.*` where the current name has only its default.
@NullMarked
public final class DeprecatedNodeSettings implements ConfigSourceInterceptor {
    private static final long serialVersionUID = 1L;
    private static final String PREFIX = "hotfleet.node.";

    @Override
    public @Nullable ConfigValue getValue(ConfigSourceInterceptorContext context, String name) {
        ConfigValue current = context.proceed(name);
        // sources of defaults have negative ordinals
        if (!name.startsWith(PREFIX) || (current != null && current.getSourceOrdinal() >= 0)) {
            return current;
        }
        String key = name.substring(PREFIX.length());
        ConfigValue deprecated = context.proceed("hotfleet.host." + (key.equals("state-file") ? "notebook" : key));
        return deprecated == null ? current : deprecated.withName(name);
    }
}
