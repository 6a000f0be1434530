package io.hotfleet.patch.webhook;

/// The message is shown with the delivery, so it has no secret and no words of a receiver.
final class DeliveryFailed extends RuntimeException {

    private static final long serialVersionUID = 1L;

    DeliveryFailed(String why) {
        super(why, null, false, false);
    }
}
