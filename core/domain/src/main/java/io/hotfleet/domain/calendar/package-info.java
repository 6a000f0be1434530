/// The release calendar of each product: what past months brought, and what is planned.
package io.hotfleet.domain.calendar;
