-- Imported known issues. An entry holds all issues of one release, in the form of a vendor data file.
create table imported_entry (
    section text  not null,
    key     text  not null,
    content jsonb not null check (jsonb_typeof(content) = 'array'),
    primary key (section, key)
);

-- Known issues are part of the catalogue, so replicas must reload it when they change.
create function raise_catalogue_version() returns trigger language plpgsql as $$
begin
    update catalogue_version set version = version + 1;
    return null;
end $$;

create trigger changes_catalogue after insert or update or delete on imported_entry
    for each statement execute function raise_catalogue_version();

-- Everything that was imported. The command line of a local stack reads this view, too.
create view imported_vendor_data (section, key, content) as
    select section, key, content from imported_entry
    union all
    select 'releases', product || '/' || kb, jsonb_build_array(jsonb_build_object(
        'product', product, 'month', month, 'releaseDate', release_date, 'kind', kind, 'kb', kb, 'build', build,
        'revision', revision, 'planned', planned, 'restart', restart, 'track', track, 'baseline', baseline,
        'confidence', confidence, 'source', source, 'note', note, 'channels', string_to_array(channels, ' ')))
    from release where imported;
