/// What every service has to know alike of Windows machines: the one list of builds, which names mean one host, and
/// which hardware ids identify nothing.
package io.hotfleet.windows;
