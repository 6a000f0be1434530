package io.hotfleet.console.administration;

import io.hotfleet.console.session.AsViewer;
import io.hotfleet.rest.client.Repeated;
import org.eclipse.microprofile.rest.client.annotation.RegisterClientHeaders;
import org.eclipse.microprofile.rest.client.inject.RegisterRestClient;

/// node-simulator, as an administrator calls it.
@RegisterRestClient(configKey = "node-simulator")
@RegisterClientHeaders(AsViewer.class)
@Repeated(service = "node-simulator")
interface AdministeredSimulator extends Administered {}
