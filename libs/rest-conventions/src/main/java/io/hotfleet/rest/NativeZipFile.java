package io.hotfleet.rest;

import com.oracle.svm.core.annotate.Substitute;
import com.oracle.svm.core.annotate.TargetClass;
import java.io.BufferedInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.util.function.Predicate;
import java.util.zip.ZipEntry;
import java.util.zip.ZipException;
import org.apache.commons.compress.archivers.zip.ZipArchiveEntry;
import org.apache.commons.compress.archivers.zip.ZipFile;
import org.apache.commons.compress.compressors.deflate.DeflateCompressorInputStream;
import org.apache.commons.compress.compressors.deflate.DeflateParameters;
import org.jspecify.annotations.NullMarked;

/// Restricts Commons Compress in a native executable to the two compression methods that a workbook may use. The
/// original method refers to every codec, so the compiler would need zstd-jni and XZ for Java.
/// A JVM ignores this class.
@TargetClass(className = "org.apache.commons.compress.archivers.zip.ZipFile", onlyWith = NativeZipFile.IsPackaged.class)
@NullMarked
final class NativeZipFile {
    @Substitute
    InputStream getInputStream(ZipArchiveEntry entry) throws IOException {
        return Entries.open((ZipFile) (Object) this, entry);
    }

    static final class Entries {
        private Entries() {}

        static InputStream open(ZipFile zip, ZipArchiveEntry entry) throws IOException {
            if (entry.getGeneralPurposeBit().usesEncryption()) {
                throw new ZipException(entry.getName() + " is encrypted");
            }
            InputStream raw = new BufferedInputStream(zip.getRawInputStream(entry));
            return switch (entry.getMethod()) {
                case ZipEntry.STORED -> raw;
                case ZipEntry.DEFLATED -> inflated(raw);
                default -> throw new ZipException(entry.getName() + " uses an unknown compression method");
            };
        }

        private static InputStream inflated(InputStream raw) {
            DeflateParameters parameters = new DeflateParameters();
            parameters.setWithZlibHeader(false);
            return new DeflateCompressorInputStream(raw, parameters);
        }
    }

    /// The console does not have the library.
    static final class IsPackaged implements Predicate<String> {
        @Override
        public boolean test(String className) {
            try {
                Class.forName(className, false, IsPackaged.class.getClassLoader());
                return true;
            } catch (ClassNotFoundException e) {
                return false;
            }
        }
    }
}
