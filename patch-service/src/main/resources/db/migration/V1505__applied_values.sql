-- Earlier checksums lack the hosts, the nodes of clusters or the ring of each machine. Those count as applied.

-- Java's String.hashCode.
create function pg_temp.checksum(value text) returns integer language plpgsql immutable as $$
declare
    total bigint := 0;
    point integer;
begin
    for point in select ascii(letter) from unnest(string_to_array(value, null)) letter loop
        if point > 65535 then
            total := (total * 31 + 55296 + ((point - 65536) >> 10)) & 4294967295;
            point := 56320 + (point & 1023);
        end if;
        total := (total * 31 + point) & 4294967295;
    end loop;
    return total::bit(32)::integer;
end $$;

create function pg_temp.list_text(list jsonb) returns text language sql immutable as $$
    select '[' || array_to_string(array(select jsonb_array_elements_text(list)), ', ') || ']'
$$;

-- The text of which a policy's rings have their checksum.
create function pg_temp.rings_text(rings jsonb, with_assigned boolean) returns text language sql immutable as $$
    select '[' || string_agg(format(
        'Ring[name=%s, sharePercent=%s, soakMinutes=%s, machines=%s, roles=%s, assigned=%s, perRole=%s, batchPercent=%s, batchSoakMinutes=%s%s]',
        coalesce(ring ->> 'name', 'null'), ring ->> 'sharePercent', ring ->> 'soakMinutes',
        pg_temp.list_text(ring -> 'machines'), pg_temp.list_text(ring -> 'roles'),
        case when with_assigned and ring -> 'assigned' is not null then pg_temp.list_text(ring -> 'assigned') else 'null' end,
        coalesce(ring ->> 'perRole', 'null'), coalesce(ring ->> 'batchPercent', 'null'),
        coalesce(ring ->> 'batchSoakMinutes', 'null'), ', pilot=' || (ring ->> 'pilot')), ', ' order by place) || ']'
    from jsonb_array_elements(rings) with ordinality r (ring, place)
$$;

with stored as (
    select fleet, checksums::jsonb as sums, coalesce(edited, definition)::jsonb -> 'policy' as policy
    from applied_values join fleet using (fleet)),
added (fleet, key, value) as (
    select fleet, 'runsOn ' || guest, lower(placement ->> 'name')
    from stored, jsonb_path_query(policy, '$.placements[*] ? (@.kind == "runs-on")') placement,
        jsonb_array_elements_text(placement -> 'machines') guest
    where sums -> 'runsOn ' is null
    union all
    select fleet, 'cluster ' || node, c.name
    from stored join cluster c using (fleet), unnest(c.nodes) node
    where sums -> ('witness ' || c.name) is not null
        and not exists (select from jsonb_object_keys(sums) known where known like 'cluster %')
    union all
    select fleet, key, value
    from stored, lateral (
        select 'policy rings', pg_temp.rings_text(policy -> 'rings', false)
        union all
        select 'ring ' || machine, coalesce(ring ->> 'name', (place - 1)::text)
        from jsonb_array_elements(policy -> 'rings') with ordinality r (ring, place),
            jsonb_array_elements_text(ring -> 'assigned') machine) e (key, value)
    where (sums ->> 'policy rings')::integer = pg_temp.checksum(pg_temp.rings_text(policy -> 'rings', true)))
update applied_values a
set checksums = ((checksums::jsonb - 'runsOn ') || coalesce(
    (select jsonb_object_agg(key, pg_temp.checksum(value)) from added where added.fleet = a.fleet), '{}'))::text;

drop function pg_temp.rings_text, pg_temp.list_text, pg_temp.checksum;
