# SPDX-License-Identifier: Apache-2.0
"""Finds the write methods, request fields and enum values that a release lacks, by comparing descriptors.

Each becomes a request that sets nothing else. If a handler rejects such a request before it checks the schema version,
add the fields that it needs to REQUIRED.
"""
from google.protobuf.descriptor import FieldDescriptor

import common
import recording

REQUIRED = {"TriggerAlert": dict(service="s0")}
SAMPLES = {FieldDescriptor.TYPE_BOOL: True, FieldDescriptor.TYPE_STRING: "x", FieldDescriptor.TYPE_BYTES: "eA==",
           "google.protobuf.Timestamp": "2030-01-01T00:00:00Z", "google.protobuf.Duration": "60s",
           "google.protobuf.FieldMask": "name"}


def sample(field):
    if field.message_type:
        return SAMPLES.get(field.message_type.full_name, {})
    return field.enum_type.values[-1].name if field.enum_type else SAMPLES.get(field.type, 1)


def additions(new, old, outer=()):
    """Yields one JSON object for each field or enum value, at any depth, that the old message type lacks."""
    for field in new.fields:
        known = old.fields_by_number.get(field.number)
        if not known:
            values = [sample(field)]
        elif field.enum_type:
            values = [v.name for v in field.enum_type.values if v.number not in known.enum_type.values_by_number]
        elif field.message_type and field.message_type not in outer:
            values = additions(field.message_type, known.message_type, (*outer, new))
        else:
            values = []
        for value in values:
            yield {field.json_name: [value] if field.label == FieldDescriptor.LABEL_REPEATED else value}


def methods(sources):
    """By HTTP path."""
    pool = recording.descriptors(sources)
    files = [pool.FindFileByName(f"watchfire/v1/{path.name}")
             for path in sorted(sources.glob("proto/watchfire/v1/*.proto"))]
    return {f"/{service.full_name}/{method.name}": method
            for file in files for service in file.services_by_name.values() for method in service.methods}


def since(release):
    """Returns (HTTP path, request) pairs. A write is a method whose request has a request ID."""
    old = methods(release.sources)
    return [(path, {**REQUIRED.get(method.name, {}), **request})
            for path, method in methods(common.ROOT).items() if "request_id" in method.input_type.fields_by_name
            for request in (additions(method.input_type, old[path].input_type) if path in old else [{}])]
