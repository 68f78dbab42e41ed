# SPDX-License-Identifier: Apache-2.0
"""Reads and fills in Adaptive Cards as Microsoft Teams does, and checks the rules that Teams adds to their schema."""
import datetime
import re
import zoneinfo

from .block_kit import objects

CONTENT_TYPE = "application/vnd.microsoft.card.adaptive"
MOST_PRIMARY_ACTIONS = 6


def _visible(value):
    """Yields the objects that show before anybody opens an Action.ShowCard."""
    if isinstance(value, dict):
        yield value
        value = [item for key, item in value.items() if key not in ("card", "data", "fallback", "inlines")]
    for item in value if isinstance(value, list) else ():
        yield from _visible(item)


def _line(element):
    if element.get("type") == "RichTextBlock":
        return "".join(run if isinstance(run, str) else run["text"] for run in element["inlines"])
    parts = [element.get(key) for key in ("label", "title", "text", "value")]
    return ": ".join(part for part in parts if part and isinstance(part, str))


def text_of(card):
    return "\n".join(filter(None, map(_line, _visible(card))))


def actions(card, *kinds):
    """Returns the visible actions of these kinds, such as "Execute", by their titles."""
    return {o["title"]: o for o in _visible(card) if o.get("type") in ["Action." + kind for kind in kinds]}


def inputs(card):
    return [o for o in _visible(card) if o.get("type", "").startswith("Input.")]


def markdown(card):
    """Returns the texts in which Teams interprets Markdown and mentions."""
    return [o["text"] for o in objects(card) if o.get("type") == "TextBlock"] + [
        text for o in objects(card) for fact in o.get("facts", []) for text in fact.values()] + [
        o["label"] for o in objects(card) if "label" in o]


def violations(card):
    if card.get("type") != "AdaptiveCard" or card.get("version") not in ("1.2", "1.3", "1.4", "1.5"):
        yield "a card needs the type AdaptiveCard, and a version up to 1.5"
    ids = [o["id"] for o in objects(card) if "id" in o and "type" in o]
    if len(ids) != len(set(ids)):
        yield "two elements of a card have the same ID: %s" % ids
    for o in objects(card):
        kind, choices = o.get("type", ""), [choice["value"] for choice in o.get("choices", [])]
        if kind == "Action.Execute" and card.get("version") != "1.5":
            yield "Action.Execute needs a card of version 1.5"
        if kind == "Action.Submit":
            yield "the mock has no Action.Submit"
        if not all(action.get("title") for action in o.get("actions", [])):
            yield "a button has no title: %s" % o
        if kind == "Action.OpenUrl" and not re.match(r"https?://\S+$", o.get("url", "")):
            yield "a link has no web address: %s" % o
        if sum(action.get("mode") != "secondary" for action in o.get("actions", [])) > MOST_PRIMARY_ACTIONS:
            yield "more than %d primary actions stand in one row" % MOST_PRIMARY_ACTIONS
        if kind.startswith("Input.") and not o.get("id"):
            yield "an input has no ID"
        if kind == "Input.ChoiceSet" and (not choices or len(choices) != len(set(choices))):
            yield "the choices of %s are missing, or two have the same value" % o.get("id")
        if o.get("isMultiSelect") and any("," in value for value in choices):
            yield "a value of %s has a comma, which separates the selected values" % o.get("id")


def _choice(element, name):
    found = [choice["value"] for choice in element["choices"] if name in (choice["value"], choice["title"])]
    assert found, "no choice %r in %s" % (name, element["choices"])
    return found[0]


def fill(card, entries, zone="UTC"):
    """Returns the values of the card's inputs after a person has made these entries, keyed by label or ID. An entry for
    a date is in seconds since 1970, and also sets the time input that follows it."""
    values, left, moment = {}, dict(entries), None
    for element in inputs(card):
        kind, label = element["type"], element.get("label", "")
        key = next((key for key in left if key == element["id"] or re.match(re.escape(key) + r"($| \()", label)), None)
        value = left.pop(key, None)
        if kind == "Input.Date":
            moment = value and datetime.datetime.fromtimestamp(value, zoneinfo.ZoneInfo(zone))
        if kind in ("Input.Date", "Input.Time") and moment:
            value = moment.strftime("%Y-%m-%d" if kind == "Input.Date" else "%H:%M")
        elif kind == "Input.ChoiceSet" and value is not None:
            value = ",".join(_choice(element, name) for name in (value if element.get("isMultiSelect") else [value]))
        value = element.get("value") if value is None else value
        assert value or not element.get("isRequired"), "Teams does not submit a form without " + label
        if value:
            values[element["id"]] = value
    assert not left, "the form has no %s: %s" % (list(left), text_of(card))
    return values
