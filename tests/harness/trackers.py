# SPDX-License-Identifier: Apache-2.0
"""Mocks of Jira Cloud, Jira Data Center and GitHub Issues. They follow the vendors' REST references, including what
makes a client open a second ticket or lose one:

- Jira's search answers from an index that lags, and a wrong token is an anonymous caller who sees nothing.
- Jira refuses fields that are not on a screen, and a transition that the workflow lacks.
- Jira shows translated names of issue types, which a creation does not accept. Its search for users matches the
  beginning of an address. Cloud hides addresses, and Data Center answers 401 to a caller who may not assign.
- GitHub drops labels and assignees silently, lists pull requests among the issues, and redirects to a transferred issue
  and to a renamed repository.

A request that the reference does not allow is refused, and also noted in `violations`.
"""
import base64
import copy
import dataclasses
import html
import re
import threading
import time

from harness.http_mock import HttpMock, Response

ACCOUNT, TOKEN = "bot@example.com", "the-tracker-token-0123456789"


class Refusal(Exception):
    def __init__(self, status, body, headers=None):
        self.response = Response(status, body, headers or {})


@dataclasses.dataclass
class Ticket:
    id: int
    project: str
    number: int
    title: str
    body: object
    labels: list = dataclasses.field(default_factory=list)
    status: str = "open"
    resolution: object = None
    assignee: object = None
    due: object = None
    by_watchfire: bool = False
    deleted: bool = False
    pull_request: bool = False
    former: list = dataclasses.field(default_factory=list)  # (project, number)
    created: float = dataclasses.field(default_factory=time.time)
    updated: float = dataclasses.field(default_factory=time.time)


class Tracker(HttpMock):
    """Tests may set `token`, `fail` (a function of the request that returns a Response or None), and `after_create`,
    which runs between storing a ticket and answering, and may return another answer. `users` has the email address of
    each account that can be assigned, and `may_assign` is the token's permission for that."""
    prefix = ""

    def __init__(self):
        self.lock = threading.RLock()
        self.tickets, self.numbers, self.violations = [], {}, []
        self.token, self.fail, self.after_create = TOKEN, lambda request: None, lambda: None
        self.users, self.may_assign = {}, True
        super().__init__(self.answer)

    def handle_error(self, *args):
        """A server that was killed reads no answer."""

    def answer(self, request):
        if response := self.fail(request):
            return response
        try:
            with self.lock:
                response = self.route(request)
        except Refusal as refusal:
            return refusal.response
        except Exception as error:
            self.violations.append(f"{request.method} {request.path}: {error!r}")
            return Response(500)
        return (response.status == 201 and self.after_create()) or response

    def route(self, request):
        self.need(request.headers.get("User-Agent"), "no User-Agent", 403)
        self.need(not request.body or request.headers.get_content_type() == "application/json", "not JSON", 415)
        for method, pattern, handler in self.routes():
            if request.method == method and (match := re.fullmatch(self.prefix + pattern, request.path)):
                return handler(request, *match.groups())
        self.need(False, f"unknown: {request.method} {request.path}", 404)

    def need(self, condition, what, status=400):
        if not condition:
            self.violations.append(what)
            raise Refusal(status, self.error(what))

    def next_number(self, project):
        self.numbers[project] = self.numbers.get(project, 0) + 1
        return self.numbers[project]

    def add(self, title, body="", **more):
        with self.lock:
            number = self.next_number(self.project)
            ticket = Ticket(10000 + len(self.tickets), self.project, number, title, body, **more)
            self.tickets.append(ticket)
            return ticket

    def move(self, ticket, project):
        with self.lock:
            ticket.former.append((ticket.project, ticket.number))
            ticket.project, ticket.number = project, self.next_number(project)

    def set(self, ticket, status, resolution=None):
        with self.lock:
            ticket.status, ticket.resolution, ticket.updated = status, resolution, time.time()

    def ours(self):
        return [ticket for ticket in self.tickets if ticket.by_watchfire]

    def at(self, project, number):
        place = (project.lower(), int(number))
        return next((t for t in self.tickets
                     if place in [(p.lower(), n) for p, n in [(t.project, t.number), *t.former]]), None)


class Jira(Tracker):
    project = "OPS"
    categories = {"open": "new", "In Progress": "indeterminate", "Done": "done"}
    resolutions = {"10000": "Done", "10001": "Won't Do", "10002": "Duplicate"}

    def __init__(self):
        self.index = None  # the tickets that the search knows; None: all
        self.required = {}  # more fields that the create screen requires: ID and name
        self.optional = {"description", "labels", "duedate"}  # the other fields of the create and edit screens
        self.offered = {}  # the names that a field allows
        self.type_name = "Task"  # as the project shows it
        self.transitions = {"11": "open", "21": "In Progress", "31": "Done"}
        super().__init__()

    def freeze_index(self):
        self.index = copy.deepcopy(self.tickets)

    def key(self, ticket):
        return f"{ticket.project}-{ticket.number}"

    def close(self, ticket):
        self.set(ticket, "Done", "Done")

    def decline(self, ticket):
        self.set(ticket, "Done", "Won't Do")

    def state(self, ticket):
        return "open" if ticket.status != "Done" else "done" if ticket.resolution == "Done" else "dropped"

    def error(self, message):
        return {"errorMessages": [message], "errors": {}}

    def routes(self):
        return [("GET", "/myself", self.myself), ("GET", r"/project/(\w+)", self.get_project),
                ("GET", r"/issue/createmeta/(\w+)/issuetypes/(\d+)", self.create_screen),
                ("POST", "/issue", self.create), ("GET", "/user/assignable/search", self.find_users),
                ("PUT", r"/issue/([\w-]+)/assignee", self.assign),
                ("GET", r"/issue/([\w-]+)", self.get), ("PUT", r"/issue/([\w-]+)", self.edit),
                ("GET", r"/issue/([\w-]+)/transitions", self.list_transitions),
                ("POST", r"/issue/([\w-]+)/transitions", self.transition)]

    def myself(self, request):
        return Response(200, {"displayName": "Bot"}) if self.knows(request) else Response(401, "Unauthorized")

    def get_project(self, request, key):
        if key != self.project or not self.knows(request):
            return Response(404, self.error(f"No project could be found with key '{key}'."))
        types = [{"id": "1", "name": "Bug"}, {"id": "3", "name": self.type_name}]
        return Response(200, {"key": key, "issueTypes": types})

    def create_screen(self, request, key, issue_type):
        fields = [dict(fieldId=id, name=name, required=True, hasDefaultValue=False)
                  for id, name in {"summary": "Summary", "project": "Project", **self.required}.items()]
        fields += [dict(fieldId=id, name=id.title(), required=False, hasDefaultValue=False)
                   for id in sorted(self.optional - set(self.required))]
        for field in fields:
            if field["fieldId"] in self.offered:
                field["allowedValues"] = [{"name": name} for name in self.offered[field["fieldId"]]]
        start = int(request.query.get("startAt", ["0"])[0])  # a server may return fewer than maxResults
        return Response(200, {self.screen_list: fields[start:start + 3], "startAt": start, "total": len(fields)})

    def find_users(self, request):
        self.need(set(request.query) == {"issueKey", self.user_query}, "wrong parameters for users")
        self.need_ticket(request, request.query["issueKey"][0])
        wanted = request.query[self.user_query][0].lower()
        return Response(200, [self.user(account) for account, email in self.users.items() if email.startswith(wanted)])

    def assign(self, request, name):
        ticket, body = self.need_ticket(request, name), request.json()
        self.need(list(body) == [self.account_field], "the user is named by the wrong field")
        if not self.may_assign:
            raise Refusal(self.no_permission, self.error("You do not have permission to assign issues."))
        if (account := body[self.account_field]) is not None and account not in self.users:
            raise Refusal(400, {"errorMessages": [], "errors": {"assignee": "User cannot be assigned issues."}})
        ticket.assignee = account
        return Response(204)

    def find(self, request, name):
        ticket = next((t for t in self.tickets if str(t.id) == name), None)
        if not name.isdigit():
            ticket = self.at(*name.rsplit("-", 1))
        return ticket if ticket and not ticket.deleted and self.knows(request) else None

    def need_ticket(self, request, name):
        if not (ticket := self.find(request, name)):
            raise Refusal(404, self.error("Issue does not exist or you do not have permission to see it."))
        return ticket

    def status(self, name):
        return {"name": "To Do" if name == "open" else name, "statusCategory": {"key": self.categories[name]}}

    def shown(self, ticket, wanted):
        fields = {"summary": ticket.title, "description": ticket.body or None, "status": self.status(ticket.status),
                  "resolution": ticket.resolution and {"name": ticket.resolution}}
        return {"id": str(ticket.id), "key": self.key(ticket), "fields": {name: fields[name] for name in wanted}}

    def get(self, request, name):
        return Response(200, self.shown(self.need_ticket(request, name), request.query["fields"][0].split(",")))

    def check_summary(self, summary):
        self.need(isinstance(summary, str) and 0 < len(summary) <= 255 and "\n" not in summary, "bad summary")

    def check_screen(self, fields, required):
        screen = {"project", "issuetype", "summary", *self.optional, *self.required}
        errors = {id: f"{name} is required." for id, name in required.items() if id not in fields}
        errors |= {id: f"Field '{id}' cannot be set. It is not on the appropriate screen, or unknown."
                   for id in fields if id not in screen}
        errors |= {id: "The value is not valid." for id, names in self.offered.items()
                   if any(value["name"] not in names for value in fields.get(id, []))}
        if fields.get("issuetype", {"id": "3"}) not in ({"id": "3"}, {"name": "Task"}):
            errors["issuetype"] = "The issue type selected is invalid."
        if errors:
            raise Refusal(400, {"errorMessages": [], "errors": errors})
        self.need(re.fullmatch(r"\d{4}-\d\d-\d\d", fields.get("duedate", "2027-01-20")), "bad due date")

    def create(self, request):
        fields = request.json()["fields"]
        if not self.knows(request):
            raise Refusal(401, self.error("You do not have permission to create issues in this project."))
        self.check_screen(fields, self.required)
        self.need(fields["project"] == {"key": self.project}, "bad project")
        self.need(not any(" " in label for label in fields.get("labels", [])), "a label has a space")
        self.check_summary(fields["summary"])
        self.text(fields["description"])
        ticket = self.add(fields["summary"], fields["description"], labels=fields.get("labels", []),
                          due=fields.get("duedate"), by_watchfire=True)
        return Response(201, {"id": str(ticket.id), "key": self.key(ticket), "self": self.url})

    def edit(self, request, name):
        ticket, fields = self.need_ticket(request, name), request.json()["fields"]
        self.need(set(fields) <= {"summary", "duedate"}, "it changes more than the summary and the due date")
        self.check_screen(fields, {})
        self.check_summary(fields.get("summary", ticket.title))
        ticket.title, ticket.due = fields.get("summary", ticket.title), fields.get("duedate", ticket.due)
        return Response(204)

    def list_transitions(self, request, name):
        ticket, transitions = self.need_ticket(request, name), []
        for id, to in self.transitions.items():
            transition = {"id": id, "name": self.status(to)["name"], "to": self.status(to)}
            if to == "Done" and request.query.get("expand") == ["transitions.fields"]:
                values = [{"id": id, "name": name} for id, name in reversed(self.resolutions.items())]
                transition["fields"] = {"resolution": {"required": True, "allowedValues": values}}
            transitions += [transition] * (to != ticket.status)
        return Response(200, {"transitions": transitions})

    def transition(self, request, name):
        ticket, body = self.need_ticket(request, name), request.json()
        to = self.transitions.get(body["transition"]["id"])
        self.need(to and to != ticket.status, "the transition is not valid for this issue")
        self.need(list(body.get("fields", [])) == ["resolution"] * (to == "Done"), "fields do not fit the screen")
        self.set(ticket, to, self.resolutions[body["fields"]["resolution"]["id"]] if to == "Done" else None)
        return Response(204)

    def search(self, request):
        body = request.json()
        indexed = self.tickets if self.index is None else self.index
        found = [t for t in indexed if not t.deleted and self.knows(request)]
        if match := re.fullmatch(r'project = "(\w+)" ORDER BY key DESC', body["jql"]):
            found = sorted((t for t in found if t.project == match[1]), key=lambda t: -t.number)
        elif match := re.fullmatch(r'description ~ "(\w+)" ORDER BY created ASC', body["jql"]):
            found = [t for t in found if t.body and match[1] in re.findall(r"\w+", str(t.body))]
        else:
            self.need(match := re.fullmatch(r'id in \(((?:"\d+",)*"\d+")\)', body["jql"]), "bad JQL: " + body["jql"])
            ids = [int(id) for id in re.findall(r"\d+", match[1])]
            found = [t for t in found if t.id in ids]
            self.need(len(found) == len(set(ids)) or body.get("validateQuery") is False, "an issue does not exist")
        return [self.shown(t, body.get("fields", [])) for t in found[:body.get("maxResults", 50)]]


class JiraCloud(Jira):
    type, prefix, screen_list = "jira-cloud", "/rest/api/3", "fields"
    user_query, account_field, no_permission = "query", "accountId", 403

    def user(self, account):
        return {"accountId": account, "accountType": "atlassian", "active": True}

    def knows(self, request):
        return request.headers.get("Authorization") == "Basic " + base64.b64encode(
            f"{ACCOUNT}:{self.token}".encode()).decode()

    def routes(self):
        return [("POST", "/search", lambda request: self.need(False, "/search has been removed", 410)),
                ("POST", "/search/jql", self.search_jql), ("POST", "/issue/bulkfetch", self.bulk_fetch),
                *super().routes()]

    def search_jql(self, request):
        self.need(set(request.json()) <= {"jql", "fields", "maxResults", "nextPageToken"}, "invalid request payload")
        return Response(200, {"issues": self.search(request), "isLast": True})

    def bulk_fetch(self, request):
        body = request.json()
        self.need(1 <= len(body["issueIdsOrKeys"]) <= 100, "1 to 100 issues")
        found = sorted(filter(None, (self.find(request, name) for name in body["issueIdsOrKeys"])), key=lambda t: t.id)
        return Response(200, {"issues": [self.shown(t, body["fields"]) for t in found], "issueErrors": []})

    def text(self, document):
        """What a reader sees. Only paragraphs of text are allowed, so nothing mentions anybody."""
        self.need(isinstance(document, dict) and (document["type"], document["version"]) == ("doc", 1), "not ADF")
        self.need(all(block["type"] == "paragraph" for block in document["content"]), "not a paragraph")
        nodes = [node for block in document["content"] for node in block["content"]]
        self.need(all(node["type"] == "text" and node["text"] for node in nodes), "not a text, or an empty one")
        self.need(all(mark["type"] == "link" and mark["attrs"]["href"].startswith("http")
                      for node in nodes for mark in node.get("marks", [])), "bad mark")
        return "\n".join(node["text"] for node in nodes)


class JiraDataCenter(Jira):
    type, prefix, screen_list = "jira-data-center", "/jira/rest/api/2", "values"
    user_query, account_field, no_permission = "username", "name", 401

    def user(self, account):
        return {"name": account, "emailAddress": self.users[account], "active": True}

    def knows(self, request):
        return request.headers.get("Authorization") == "Bearer " + self.token

    def routes(self):
        return [("POST", "/search", lambda request: Response(200, {"issues": self.search(request)})), *super().routes()]

    def text(self, markup):
        self.need(isinstance(markup, str), "the description must be a string")
        plain = re.sub(r"\[Open the post-mortem\|http[^]\s]+\]|^\* ", "", markup, flags=re.M)
        self.need(not re.search(r"[][{}*_+^~!|\\]", plain), "wiki markup in " + plain)
        return html.unescape(plain)


class GitHub(Tracker):
    type, prefix, project = "github", "/api/v3", "example/shop"
    private, may_write, former_name = True, True, None

    def rename(self, name):
        with self.lock:
            for ticket in self.tickets:
                ticket.project = name if ticket.project == self.project else ticket.project
            self.numbers[name] = self.numbers.get(self.project, 0)
            self.former_name, self.project = self.project, name

    def key(self, ticket):
        return f"{ticket.project}#{ticket.number}"

    def close(self, ticket):
        self.set(ticket, "closed", "completed")

    def decline(self, ticket):
        self.set(ticket, "closed", "not_planned")

    def state(self, ticket):
        return "open" if ticket.status == "open" else "done" if ticket.resolution == "completed" else "dropped"

    def error(self, message):
        return {"message": message}

    def route(self, request):
        if request.headers.get("Authorization") != "Bearer " + self.token:
            raise Refusal(401, self.error("Bad credentials"))
        if match := re.fullmatch(f"{self.prefix}/repos/{self.former_name}(/.*)?", request.path):
            url = f"{self.url}{self.prefix}/repositories/7{match[1] or ''}"
            status = 301 if request.method == "GET" else 307
            raise Refusal(status, {"message": "Moved Permanently", "url": url}, {"Location": url})
        if request.method != "GET" and not self.may_write:
            raise Refusal(403, self.error("Resource not accessible by personal access token"))
        return super().route(request)

    def routes(self):
        repository = r"/(?:repos/([\w.-]+/[\w.-]+)|repositories/7)"
        return [("GET", repository, self.get_repository), ("GET", repository + "/issues", self.list),
                ("POST", repository + "/issues", self.create), ("GET", repository + r"/issues/(\d+)", self.get),
                ("PATCH", repository + r"/issues/(\d+)", self.edit),
                ("GET", r"/repositories/\d+/issues/(\d+)", self.get_moved),
                ("GET", repository + r"/milestones/(\d+)", self.get_milestone),
                ("GET", repository + r"/assignees/([\w-]+)", self.check_assignee),
                ("GET", "/search/users", self.find_users), ("GET", r"/users/([\w-]+)", self.get_user)]

    def find_users(self, request):
        self.need(match := re.fullmatch(r"(\S+) in:email type:user", request.query["q"][0]), "bad query", 422)
        found = [{"login": login} for login, email in self.users.items() if match[1].lower() in email]
        return Response(200, {"total_count": len(found), "incomplete_results": False, "items": found})

    def get_milestone(self, request, name, number):
        return Response(200, {"number": 1}) if number == "1" else Response(404, self.error("Not Found"))

    def check_assignee(self, request, name, login):
        return Response(204) if login in self.users else Response(404, self.error("Not Found"))

    def get_user(self, request, login):
        return Response(200, {"login": login, "email": self.users[login] or None})

    def need_repository(self, name):
        if name and name.lower() != self.project:
            raise Refusal(404, self.error("Not Found"))

    def get_repository(self, request, name):
        if not any(ticket.project == name for ticket in self.tickets):
            self.need_repository(name)
        return Response(200, dict(full_name=name or self.project, private=self.private, has_issues=True,
                                  archived=False))

    def shown(self, ticket):
        def iso(at):
            return time.strftime("%Y-%m-%dT%H:%M:%SZ", time.gmtime(at))
        return dict(id=ticket.id, number=ticket.number, title=ticket.title, body=ticket.body or None, labels=[],
                    assignees=[{"login": ticket.assignee}] if ticket.assignee else [],
                    state=ticket.status, state_reason=ticket.resolution, created_at=iso(ticket.created),
                    updated_at=iso(ticket.updated), repository_url=f"{self.url}{self.prefix}/repos/{ticket.project}",
                    **({"pull_request": {}} if ticket.pull_request else {}))

    def list(self, request, name):
        self.need_repository(name)
        query = dict(state="open", sort="created", direction="desc", since="", per_page="30", page="1")
        self.need(set(request.query) <= set(query), "unknown parameter")
        query |= {name: values[0] for name, values in request.query.items()}
        self.need(re.fullmatch(r"(\d{4}-\d\d-\d\dT\d\d:\d\d:\d\dZ)?", query["since"]), "bad since", 422)
        tickets = sorted(self.tickets, key=lambda t: getattr(t, query["sort"]), reverse=query["direction"] == "desc")
        issues = [self.shown(t) for t in tickets
                  if t.project == self.project and not t.deleted and query["state"] in ("all", t.status)]
        size, page = min(int(query["per_page"]), 100), int(query["page"])
        return Response(200, [i for i in issues if i["updated_at"] >= query["since"]][(page - 1) * size:page * size])

    def need_ticket(self, request, name, number):
        name = name or self.project
        if not (ticket := self.at(name, number)):
            raise Refusal(404, self.error("Not Found"))
        if ticket.deleted:
            raise Refusal(410, self.error("This issue was deleted"))
        if ticket.project != name.lower():
            self.need(request.method == "GET", "a change was sent to the old address", 307)
            url = f"{self.url}{self.prefix}/repositories/77/issues/{ticket.number}"
            raise Refusal(301, {"message": "Moved Permanently", "url": url}, {"Location": url})
        return ticket

    def get(self, request, name, number):
        return Response(200, self.shown(self.need_ticket(request, name, number)))

    def get_moved(self, request, number):
        return self.get(request, next(t.project for t in self.tickets if t.former and t.number == int(number)), number)

    def check_title(self, title):
        self.need(0 < len(title) <= 256 and not re.search(r"(?<!\w)@\w", title), "bad title, or a mention", 422)

    def create(self, request, name):
        self.need_repository(name)
        body = request.json()
        if "title" not in body:
            raise Refusal(422, self.error('Invalid request.\n\n"title" wasn\'t supplied.'))
        self.need(set(body) <= {"title", "body", "labels", "assignees", "milestone", "type"}, "unknown field", 422)
        self.check_title(body["title"])
        self.text(body["body"])
        return Response(201, self.shown(self.add(body["title"], body["body"], by_watchfire=True)))

    def edit(self, request, name, number):
        ticket, body = self.need_ticket(request, name, number), request.json()
        self.need(set(body) <= {"title", "body", "assignees", "state", "state_reason"}, "unknown field", 422)
        if "assignees" in body and self.may_assign:
            if any(login not in self.users for login in body["assignees"]):
                errors = [{"resource": "Issue", "field": "assignees", "code": "invalid"}]
                raise Refusal(422, {"message": "Validation Failed", "errors": errors})
            ticket.assignee = next(iter(body["assignees"]), None)
        ticket.body = body.get("body", ticket.body)
        if "title" in body:
            self.check_title(body["title"])
            ticket.title = body["title"]
        if body.get("state", ticket.status) != ticket.status:  # otherwise the reason is ignored
            reasons = {"open": ["reopened"], "closed": ["completed", "not_planned", "duplicate"]}[body["state"]]
            self.need(body.get("state_reason", reasons[0]) in reasons, "bad state_reason", 422)
            self.set(ticket, body["state"], body.get("state_reason", reasons[0]))
        return Response(200, self.shown(ticket))

    def text(self, markdown):
        code_span = r"(?<!`)(`+)(?!`) (.+?) (?<!`)\1(?!`)"
        ours = r"\[Open the post-mortem\]\(<http[^>\s]+>\)|^\* "
        outside = re.sub(ours, "", re.sub(code_span, "", markdown), flags=re.M)
        self.need(not re.search(r"[][@#*_`<!]", outside), "Markdown or a mention in " + outside, 422)
        return re.sub(code_span, r"\2", markdown)
