-- Imported price plans and Azure images, in the form of a vendor data file.
create table imported_entry (
    section text  not null,
    key     text  not null,
    content jsonb not null check (jsonb_typeof(content) = 'array'),
    primary key (section, key)
);

-- Everything that was imported. The command line of a local stack reads this view, too.
create view imported_vendor_data (section, key, content) as
    select section, key, content from imported_entry;
