/// How much a service takes on: connections, requests a second, and requests and bodies in flight, for each caller and
/// in all. What is beyond a limit is refused at once; nothing waits here.
package io.hotfleet.rest.limit;
