"""The messages of trimtab/adapter/v1/entries.proto.

They are described here, and not generated, so that they work with any version of protobuf.
"""

# mypy: disable-error-code="import-untyped, import-not-found"

from typing import Any

from google.protobuf import descriptor_pb2, descriptor_pool, message_factory

SERVICE = "trimtab.adapter.v1.Entries"

# Each field is NUMBER:NAME:TYPE. A star marks a repeated one.
_MESSAGES = {
    "DescribeRequest": "",
    "Description": "1:name:string 2:lists:EntryList* 3:interval_seconds:uint32 4:per_target:bool 5:has_ledgers:bool",
    "EntryList": "1:path:string 2:restorable:bool 3:reads_one:bool 4:normalizes:bool 5:orders:bool 6:actions:string*",
    "Call": "1:target:string 2:list:string 3:parents:string* 4:entries:string* 5:action:string 6:input:string"
    " 7:caller:string 8:outputs:string",
    "Answer": "1:entries:string* 2:output:string 3:refusal:string 4:outage:string 5:busy:string"
    " 6:retry_after_seconds:uint32 7:is_worded:bool 8:outputs:string",
    "HandOverRequest": "1:target:string 2:is_stored:bool",
    "Ledger": "1:records:LedgerRecord*",
    "LedgerRecord": "1:path:string 2:sent:string 3:is_sure:bool 4:original:string",
}


def _classes() -> dict[str, Any]:
    kinds = descriptor_pb2.FieldDescriptorProto
    file = descriptor_pb2.FileDescriptorProto(name="entries.proto", syntax="proto3")
    for name, fields in _MESSAGES.items():
        message = file.message_type.add(name=name)
        for number, field, kind in (one.split(":") for one in fields.split()):
            added = message.field.add(name=field, number=int(number))
            added.label = kinds.LABEL_REPEATED if kind.endswith("*") else kinds.LABEL_OPTIONAL
            if (kind := kind.rstrip("*")) in _MESSAGES:
                added.type, added.type_name = kinds.TYPE_MESSAGE, f".{kind}"
            else:
                added.type = kinds.Type.Value(f"TYPE_{kind.upper()}")
    pool = descriptor_pool.DescriptorPool()
    pool.Add(file)
    return {name: message_factory.GetMessageClass(pool.FindMessageTypeByName(name)) for name in _MESSAGES}


MESSAGE = _classes()
