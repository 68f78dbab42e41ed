#!/usr/bin/python3
# SPDX-License-Identifier: Apache-2.0
"""Client libraries accept the mocks of harness/vendors.py, and replay to them what Watchfire has sent."""
import asyncio
import json
import subprocess

import aiohttp
import discord
import nio

from harness.lib import check, npm_folder, step
from harness.vendors import BOT_TOKEN, RATE_LIMITED, SECRET
from harness.vendor_cluster import CHATS, VendorCluster, telnyx_event

ALL = dict(CHATS, sms=["+15551230100"] * 2, voice=["+15551230101"] * 2)


async def through_discord_py(ours):
    discord.http.Route.BASE = c.vendors.url + "discord"
    c.world.faults["7"] = [RATE_LIMITED["discord"]]
    mentions = discord.AllowedMentions(everyone=False, roles=False, replied_user=False, users=[discord.Object(803511)])
    async with aiohttp.ClientSession() as session:
        hook = discord.Webhook.partial(7, SECRET, session=session)
        message = await hook.send(ours["content"], wait=True, suppress_embeds=True, allowed_mentions=mentions)
        await hook.edit_message(message.id, content="edited")
    _, theirs, edit = (c.take("7").fields for _ in range(3))
    theirs["allowed_mentions"]["users"] = [str(user) for user in theirs["allowed_mentions"]["users"]]
    check(ours.items() <= theirs.items() and edit["edits"] == theirs["number"], str((ours, theirs)))


async def through_nio(ours):
    client = nio.AsyncClient(c.vendors.url + "matrix")
    client.access_token = SECRET
    c.world.faults["!a:b"] = [RATE_LIMITED["matrix"]]
    answer = await client.room_send("!a:b", "m.room.message", ours)
    await client.close()
    event = nio.Event.parse_event(dict(type="m.room.message", event_id=answer.event_id, sender="@a:b",
                                       origin_server_ts=1, content=ours))
    check(isinstance(event, nio.RoomMessageText) and len(c.unread("!a:b")) == 2, str(event))


sdks = npm_folder("vendor_sdks")
with VendorCluster() as c:
    c.start()
    for name in ALL:
        c.vendor(name)
    c.responder("ada", ALL)
    c.trigger("ada", "disk full")
    sent = {channel: {k: v for k, v in c.take(inbox).fields.items() if k not in ("number", "edits")}
            for channel, (_, inbox) in ALL.items()}
    for node in c.nodes:
        node.process.kill()

    step("discord.py and matrix-nio")
    asyncio.run(through_discord_py(sent["discord"]))
    asyncio.run(through_nio(sent["matrix"]))

    step("the SDKs of Telnyx, Google and Adaptive Cards, and grammY")
    for channel, vendor in dict(sms="telnyx", telegram="telegram", google_chat="google_chat").items():
        c.world.faults[ALL[channel][1]] = [RATE_LIMITED[vendor]]
    c.vendors.press("1001", "a:1")
    event = telnyx_event("message.received", dict(text="ack"))
    subprocess.run(["node", "check.mjs"], cwd=sdks, check=True, text=True, timeout=120, input=json.dumps(dict(
        url=c.vendors.url, secret=SECRET, botToken=BOT_TOKEN, sent=sent, event=event, publicKey=c.vendors.public_key,
        headers=c.vendors.telnyx_headers(event))))
