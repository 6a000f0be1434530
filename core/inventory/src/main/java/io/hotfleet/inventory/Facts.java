package io.hotfleet.inventory;

import com.fasterxml.jackson.annotation.JsonIgnore;
import com.fasterxml.jackson.annotation.JsonInclude;
import io.hotfleet.windows.WindowsBuild;
import java.util.List;

/// What the gates read of one machine, spelt as in the fleet file. Null is unknown, never a passing default.
///
/// Equal facts are one instance: a fleet of 100,000 machines has a few dozen different ones.
///
/// @param kb `unknown` where what was measured of the machine leaves it open; null where a fleet file does not
/// say it, which
///     means the newest before the period
/// @param architecture x64 or arm64
/// @param build as it was measured, such as `26100.6899`, or `26100` where no source tells the revision
/// @param installed what was measured of installed updates, until the catalogue has told the KB; null where nothing was
/// @param undecided the build of a machine whose KB the catalogue could not tell: it may still be older than a
///     baseline; else null
@JsonInclude(JsonInclude.Include.NON_NULL)
public record Facts(
        String product,
        String edition,
        String platform,
        String osBuild,
        String installOption,
        String image,
        String firmware,
        String vbs,
        String hotPatchTable,
        String arc,
        String subscription,
        String licence,
        Boolean optIn,
        String patchMode,
        String extension,
        String updateSource,
        String policy,
        String chpe,
        Integer cores,
        String kb,
        List<String> roles,
        String architecture,
        String build,
        @JsonIgnore Installed installed,
        @JsonIgnore String undecided) {
    /// A KB that nobody can tell.
    public static final String UNKNOWN_KB = "unknown";

    /// The same with the KB that the measured updates and build stand for.
    ///
    /// @param itsBuild that of the KB, such as `26100.6899`: whose revision nobody told is then no preview. Of an
    ///     unknown KB the measured one, if nothing contradicts it; else null
    public Facts recognised(String decidingKb, String itsBuild) {
        boolean tells = osBuild == null && itsBuild != null;
        return with(
                tells ? WindowsBuild.state(product, itsBuild, architecture) : osBuild,
                policy,
                decidingKb,
                null,
                UNKNOWN_KB.equals(decidingKb) ? itsBuild : null);
    }

    /// The same with another update policy.
    Facts withPolicy(String other) {
        return with(osBuild, other, kb, installed, undecided);
    }

    private Facts with(String itsOsBuild, String itsPolicy, String itsKb, Installed itsUpdates, String itsUndecided) {
        return new Facts(
                product,
                edition,
                platform,
                itsOsBuild,
                installOption,
                image,
                firmware,
                vbs,
                hotPatchTable,
                arc,
                subscription,
                licence,
                optIn,
                patchMode,
                extension,
                updateSource,
                itsPolicy,
                chpe,
                cores,
                itsKb,
                roles,
                architecture,
                build,
                itsUpdates,
                itsUndecided);
    }
}
