/// Sentences as codes with arguments, which become English or German where they are shown.
///
/// A `Message` has the code of an enum constant, which holds the English and German patterns. It is stored and sent
/// beside its English text, and the console, the command and e-mails word it for their reader. Decide by the code,
/// never by the text.
@NullMarked
package io.hotfleet.domain.message;

import org.jspecify.annotations.NullMarked;
