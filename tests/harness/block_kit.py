# SPDX-License-Identifier: Apache-2.0
"""Reads Slack's Block Kit, and checks the limits in its reference (docs.slack.dev/reference/block-kit)."""

# The longest value of each field, by the type of its object.
LONGEST = dict(
    modal=dict(title=24, submit=24, close=24, private_metadata=3000, callback_id=255, blocks=100),
    home=dict(private_metadata=3000, callback_id=255, blocks=100),
    section=dict(text=3000, fields=10), header=dict(text=150), actions=dict(elements=25), context=dict(elements=10),
    input=dict(label=2000, hint=2000), button=dict(text=75, value=2000, action_id=255, url=3000),
    static_select=dict(options=100, placeholder=150), multi_static_select=dict(options=100, placeholder=150),
    radio_buttons=dict(options=10), checkboxes=dict(options=10), plain_text_input=dict(placeholder=150))
REQUIRED = dict(
    home=["blocks"], modal=["title", "blocks"],
    header=["text"], actions=["elements"], context=["elements"], input=["label", "element"],
    button=["text"], static_select=["options"], multi_static_select=["options"], plain_text=["text"], mrkdwn=["text"])
VIEWS = "modal", "home"
INPUTS = ("plain_text_input", "static_select", "multi_static_select", "radio_buttons", "checkboxes", "users_select",
          "multi_users_select", "datetimepicker")
CONFIRMATION = dict(title=100, text=300, confirm=30, deny=30)
PLAIN_ONLY = "title", "submit", "close", "label", "hint", "placeholder"


def objects(value):
    """Yields every JSON object in a value, outermost first."""
    if isinstance(value, dict):
        yield value
    for item in value.values() if isinstance(value, dict) else value if isinstance(value, list) else ():
        yield from objects(item)


def text_of(value):
    return "\n".join("%(title)s: %(value)s" % o if "short" in o else o["text"]
                     for o in objects(value) if "short" in o or isinstance(o.get("text"), str))


def buttons(value):
    """Returns the buttons by their labels."""
    return {o["text"] if isinstance(o["text"], str) else o["text"]["text"]: o
            for o in objects(value) if o.get("type") == "button"}


def option(element, name):
    """Returns the option with that text or value."""
    found = [o for o in element["options"] if name in (o["value"], o["text"]["text"])]
    assert found, "no option %r in %s" % (name, element["options"])
    return found[0]


def _length(value):
    return len(value.get("text", "") if isinstance(value, dict) else value)


def _has_duplicates(items, key):
    ids = [item[key] for item in items if key in item]
    return len(ids) != len(set(ids))


def violations(value):
    """Yields what Slack would reject in a view, or in an object with a list of blocks."""
    for o in objects(value):
        kind, blocks, options = o.get("type"), o.get("blocks", []), o.get("options", [])
        yield from ("%s lacks %s" % (kind, key) for key in REQUIRED.get(kind, []) if not o.get(key))
        yield from ("%s.%s is too long" % (kind, key) for key, most in LONGEST.get(kind, {}).items()
                    if _length(o.get(key, "")) > most)
        yield from ("%s.%s is not plain_text" % (kind, key)
                    for key in PLAIN_ONLY + ("text",) * (kind in ("button", "header"))
                    if key in o and not (isinstance(o[key], dict) and o[key].get("type") == "plain_text"))
        if kind not in VIEWS and len(blocks) > 50:
            yield "a message has more than 50 blocks"
        if _has_duplicates(blocks, "block_id") or _has_duplicates(o.get("elements", []), "action_id"):
            yield "two blocks, or two elements of a block, have the same ID"
        if kind == "section" and not (o.get("text") or o.get("fields")):
            yield "a section has no text"
        if kind == "modal" and "submit" not in o and any(block["type"] == "input" for block in blocks):
            yield "a modal with inputs lacks submit"
        if any(_length(option["text"]) > 75 or not 0 < len(option["value"]) <= 150 for option in options):
            yield "an option's text or value is too long, or empty"
        yield from _element_violations(o, kind, options)


def _element_violations(o, kind, options):
    chosen = o.get("initial_options", [o["initial_option"]] if "initial_option" in o else [])
    if any(one not in options for one in chosen) or o.get("initial_options") == []:
        yield "an initial option is not among the options"
    if _has_duplicates(options, "value"):
        yield "two options have the same value"
    if len(o.get("block_id", "")) > 255 or len(o.get("action_id", "")) > 255:
        yield "an ID is too long"
    if kind == "input" and o["element"]["type"] not in INPUTS:
        yield "an input block cannot have a " + o["element"]["type"]
    if kind == "button" and o.get("value") == "":
        yield "a button's value is empty"
    if kind == "plain_text_input" and len(o.get("initial_value", "")) > 3000:
        yield "an initial value is too long"
    if "initial_date_time" in o and not (isinstance(o["initial_date_time"], int)
                                         and len(str(o["initial_date_time"])) == 10):
        yield "initial_date_time is no number of ten digits"
    if kind in ("plain_text", "mrkdwn") and len(o.get("text", "")) > 3000:
        yield "a text is too long"
    if kind and "confirm" in o and any(not 0 < _length(o["confirm"].get(key, "")) <= most
                                       for key, most in CONFIRMATION.items()):
        yield "a part of a confirmation is too long, or missing"


def response_violations(view, response):
    """Yields what is wrong with the response to the submission of that view."""
    action, inputs = response.get("response_action"), [b["block_id"] for b in view["blocks"] if b["type"] == "input"]
    if action not in ("errors", "update", "push", "clear"):
        yield "a submission's response has no response_action"
    if action == "errors" and not (response["errors"] and all(key in inputs for key in response["errors"])):
        yield "an error names no input of the form, so nobody sees it: %s" % response["errors"]


def _state(element, value):
    kind = element["type"]
    if kind in ("static_select", "radio_buttons"):
        return dict(selected_option=element.get("initial_option") if value is None else option(element, value))
    if kind in ("multi_static_select", "checkboxes"):
        return dict(selected_options=element.get("initial_options", [])
                    if value is None else [option(element, v) for v in value])
    if kind == "datetimepicker":
        return dict(selected_date_time=int(value) if value else element.get("initial_date_time"))
    if kind == "users_select":
        return dict(selected_user=value or element.get("initial_user"))
    if kind == "multi_users_select":
        return dict(selected_users=value or element.get("initial_users", []))
    return dict(value=(element.get("initial_value") if value is None else value) or None)


def fill(view, entries):
    """Returns the view's state.values after a person has made these entries, keyed by label or block_id."""
    values, left = {}, dict(entries)
    for block in (block for block in view["blocks"] if block["type"] == "input"):
        element, label = block["element"], block["label"]["text"]
        state = _state(element, left.pop(label if label in left else block["block_id"], None))
        assert block.get("optional") or all(state.values()), "Slack does not submit a form without " + label
        values[block["block_id"]] = {element["action_id"]: dict(state, type=element["type"])}
    assert not left, "the form has no %s: %s" % (list(left), text_of(view))
    return values
