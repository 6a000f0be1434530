package io.hotfleet.postgres.audit;

/// An item of a batch that an [Audited] endpoint takes.
public interface AuditedItem {
    /// The name of what it changes; null where a faulty item has none.
    String auditKey();
}
