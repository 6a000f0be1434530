/// The releases and known issues that the vendor has published, and which release supersedes which.
package io.hotfleet.domain.catalog;
