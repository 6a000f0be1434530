/// Who looks: a token from a one-time link, a form, Active Directory or an identity provider, which is sent along with
/// every call to the services. They judge it; the console has no key and stores nothing.
package io.hotfleet.console.session;
