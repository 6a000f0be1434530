-- What a report's state means. Earlier rows have only the text.
alter table history add column code text;
