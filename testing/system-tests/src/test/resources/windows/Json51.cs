// ConvertTo-Json and ConvertFrom-Json with the rules of Windows PowerShell 5.1.
using System;
using System.Collections;
using System.Collections.Concurrent;
using System.Collections.Generic;
using System.Linq;
using System.Management.Automation;
using System.Management.Automation.Internal;
using System.Text.Encodings.Web;
using System.Text.Json;
using System.Text.RegularExpressions;

[Cmdlet("ConvertTo", "Json51")]
public class JsonWriter51 : PSCmdlet
{
    // Values that 5.1 distorts. They fail the test, even if the script would have caught an exception.
    public static readonly ConcurrentQueue<string> Distorted = new();

    static readonly JsonSerializerOptions Compressed = new() { Encoder = JavaScriptEncoder.UnsafeRelaxedJsonEscaping };
    static readonly JsonSerializerOptions Indented = new(Compressed) { WriteIndented = true };
    readonly List<object> inputs = new();

    [Parameter(Position = 0, ValueFromPipeline = true)] public object InputObject { get; set; }
    [Parameter] public int Depth { get; set; } = 2;
    [Parameter] public SwitchParameter Compress { get; set; }

    protected override void ProcessRecord()
    {
        if (InputObject != null) inputs.Add(InputObject);
    }

    protected override void EndProcessing()
    {
        if (inputs.Count == 0) return;
        string json = JsonSerializer.Serialize(Plain(inputs.Count == 1 ? inputs[0] : inputs, "$", 0), Compress ? Compressed : Indented);
        WriteObject(Regex.Replace(json, "[<>&']", found => $"\\u{(int) found.Value[0]:x4}"));
    }

    object Plain(object given, string path, int depth)
    {
        if (given == AutomationNull.Value) return Distort(path, "a command's empty output", new Dictionary<string, object>());
        object value = given is PSObject wrapper ? wrapper.BaseObject : given;
        if (value is DateTime date)
        {
            string written = $"/Date({new DateTimeOffset(date).ToUnixTimeMilliseconds()})/";
            return GetVariableValue("FakeDatesAreExpected") is true ? written : Distort(path, "a date", written);
        }
        if (value is null or string or decimal or Enum or Guid or Uri || value.GetType().IsPrimitive) return value;
        if (depth > Depth) return Distort(path, "too deep", given.ToString());
        if (value is IDictionary table) return table.Keys.Cast<object>().ToDictionary(key => (string) key, key => Plain(table[key], $"{path}.{key}", depth + 1));
        if (value is not IEnumerable items) return PSObject.AsPSObject(given).Properties.ToDictionary(p => p.Name, p => Plain(p.Value, $"{path}.{p.Name}", depth + 1));
        List<object> list = items.Cast<object>().Select(item => Plain(item, path + "[]", depth + 1)).ToList();
        return given is PSObject && value is Array ? Distort(path, "a wrapped array", new { value = list, list.Count }) : list;
    }

    static object Distort(string path, string cause, object written)
    {
        Distorted.Enqueue($"PowerShell 5.1 distorts {path}, which is {cause}");
        return written;
    }
}

// Dates stay text, a number gets the smallest type that fits, and an array is one object in the pipeline.
[Cmdlet("ConvertFrom", "Json51")]
public class JsonReader51 : Cmdlet
{
    string text = "";

    [Parameter(Position = 0, Mandatory = true, ValueFromPipeline = true), AllowEmptyString] public string InputObject { get; set; }

    protected override void ProcessRecord() => text += InputObject + "\n";

    protected override void EndProcessing()
    {
        if (string.IsNullOrWhiteSpace(text)) return;
        using JsonDocument document = JsonDocument.Parse(text);
        WriteObject(Read(document.RootElement));
    }

    static object Read(JsonElement json) => json.ValueKind switch
    {
        JsonValueKind.Object => ReadObject(json),
        JsonValueKind.Array => json.EnumerateArray().Select(Read).ToArray(),
        JsonValueKind.Number when json.TryGetInt32(out int small) => small,
        JsonValueKind.Number when json.TryGetInt64(out long large) => large,
        JsonValueKind.Number => json.GetDecimal(),
        JsonValueKind.True or JsonValueKind.False => json.GetBoolean(),
        _ => json.GetString()
    };

    static PSObject ReadObject(JsonElement json)
    {
        PSObject result = new();
        foreach (JsonProperty property in json.EnumerateObject())
        {
            if (result.Properties[property.Name] != null) throw new InvalidOperationException($"The key {property.Name} is duplicated.");
            result.Properties.Add(new PSNoteProperty(property.Name, Read(property.Value)));
        }
        return result;
    }
}
