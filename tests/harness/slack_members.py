# SPDX-License-Identifier: Apache-2.0
"""The people of the Slack mock, for users.list and users.info (docs.slack.dev/reference/objects/user-object)."""
import base64

PAGE = 50  # Slack may return fewer members than the limit


class Members:
    """A part of harness.slack.Slack. `people` has the user object of each member ID, which a test may change."""

    def describe(self, member, team, email=None, **fields):
        """fields are those of the user object, such as is_restricted for a guest, or another team_id."""
        self.people[member] = {
            "id": member, "team_id": team, "name": member.lower(), "deleted": False, "is_bot": False,
            "is_app_user": False, "is_restricted": False, "is_ultra_restricted": False, "is_email_confirmed": True,
            "profile": dict(real_name="Member " + member, email=email or member.lower() + "@slack.example.org"),
            **fields}

    def _shown(self, user):
        hidden = not self._has_scope("users:read.email") or user["is_bot"]
        return dict(user, profile={k: v for k, v in user["profile"].items() if k != "email" or not hidden})

    def api_users_info(self, a):
        """It also answers for people of other organisations who share a channel."""
        if a["user"] not in self.people:
            self.refuse("user_not_found")
        return dict(user=self._shown(self.people[a["user"]]))

    def api_users_list(self, a):
        everybody = [user for user in list(self.people.values()) if not user.get("is_stranger")]
        start = int(base64.b64decode(a.get("cursor") or "MA=="))
        end = start + min(int(a.get("limit", PAGE)), PAGE)
        cursor = base64.b64encode(b"%d" % end).decode() if end < len(everybody) else ""
        return dict(members=[self._shown(user) for user in everybody[start:end]],
                    response_metadata=dict(next_cursor=cursor))

    def _admit_members(self, method):
        """An older app may ask, and is refused: that breaks no rule."""
        if method.startswith("users.") and not self._has_scope("users:read"):
            self.refuse("missing_scope")
