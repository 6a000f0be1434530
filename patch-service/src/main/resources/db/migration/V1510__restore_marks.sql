-- Agents recognise a restore by their own fleet's lost_until.
alter table restore drop column mark;
