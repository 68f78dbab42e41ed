// SPDX-License-Identifier: Apache-2.0
// Rewrites a copy of the API to what the console uses. Descriptors cannot be shaken out of a bundle, and
// many are part of the first load.
//
//   node slim.js PROTOS [SOURCES]
//
// Without SOURCES, all methods and fields stay, because dev.js cannot know which ones the next edit will use.
import { readFileSync, readdirSync, writeFileSync } from 'node:fs';

const [folder, sources] = process.argv.slice(2);
const read = (...path) => readFileSync(path.join('/'), 'utf8');
const files = Object.fromEntries(readdirSync(folder).map((name) => [name.replace('.proto', ''), read(folder, name).replace(/^ *\/\/.*\n/gm, '')]));
const rewrite = (pattern, by) => Object.keys(files).forEach((file) => (files[file] = files[file].replace(pattern, (...found) => by(file, ...found))));
const typesOf = (file) => [...files[file].matchAll(/^(message|enum) (\w+)/gm)].map(([, kind, name]) => ({ kind, name }));
const IMPORT = /^import "watchfire\/v1\/(\w+)\.proto";\n/gm;

// What an event holds beyond incidents and alerts becomes bytes: the same on the wire, and enough to
// know what to read again. The descriptors of the rest come with the screens that call it.
for (const [, file] of files.log.matchAll(IMPORT))
  for (const { kind, name } of ['alert', 'common', 'incident', 'status'].includes(file) ? [] : typesOf(file))
    files.log = files.log.replace(new RegExp(`\\b${name}(?= \\w+ = \\d+;)`, 'g'), kind === 'enum' ? 'int32' : 'bytes');

// Every first load has the health metrics of incidents. Their enums from probe.proto become numbers, so that the
// descriptors of probes and heartbeats come only with the screens that show them.
for (const { kind, name } of typesOf('probe'))
  if (kind === 'enum') files.vital = files.vital.replace(new RegExp(`\\b${name}(?= \\w+ = \\d+;)`, 'g'), 'int32');

// Likewise for conflicts and time off in responses. screens/oncall/availability.ts decodes them.
for (const file of ['schedule', 'policy']) files[file] = files[file].replace(/\b(Conflict|TimeOff)(?= \w+ = \d+;)/g, 'bytes');
// Likewise for an incident's changes, which screens/deploys decodes.
files.incident = files.incident.replace('repeated ServiceChange', 'repeated bytes');
// And for what its customers are waiting for, which screens/room/summary.ts decodes.
files.incident = files.incident.replace(/\bCustomerSummary(?= \w+ = \d+;)/, 'bytes');
// Only the setup screen asks why somebody is paged. It gets the kinds from a file of their own.
files.alert = files.alert
  .replace(/^enum PageReasonKind \{[^]*?^\}\n/m, (kinds) => ((files.page_reason = files.alert.split(/^import /m)[0] + kinds), ''))
  .replace(/^message PageReason \{[^]*?^\}\n/m, (reason) => reason.replace('PageReasonKind', 'int32').replace(/^ {2}\w+ (?!kind |name ).*\n/gm, ''))
  .replace(/^ {2}repeated PageReason reasons .*\n/m, '');
// The console's dry runs use none of these, and Change alone needs the descriptors of every resource.
files.preview = files.preview.replace(/\b(Change|ShiftReport|RoutingKey)(?= \w+ = \d+;)/g, 'bytes');

// Methods that no source names go, then the types and the imports that nothing needs any more.
const named = !sources ? { has: () => true } : new Set(readdirSync(sources, { recursive: true }).filter((path) => /\.(ts|svelte)$/.test(path))
  .flatMap((path) => read(sources, path).match(/[A-Za-z][A-Za-z0-9]*/g) ?? []).map((word) => word.replace(/Schema$/, '')));
rewrite(/^ {2}rpc (\w)(\w+)\([^;{]*(;|\{[^}]*\})\n/gm, (_, rpc, first, rest) => (named.has(first.toLowerCase() + rest) ? rpc : ''));
// The console only reads these messages, and every first load has them. Fields that no source names go, too.
const isNamed = (field) => named.has(field.replace(/_(\w)/g, (_, letter) => letter.toUpperCase()));
const READ_ONLY = `Event PagerRecord StateChanged SiteChanged ConfigChanged RedactionPin Alert AlertDifferences PagedPerson ExpectedPage NotificationCount
  TeamPage Symptom PlaceHold Outage(?:Summary|Group|Service) SilentSource Prompt CommandLoop TimelineLine Member
  Get(?:ClusterStatus|Overview|Brief)Response \\w+Alerts?Response`.split(/\s+/);
rewrite(new RegExp(`^message (?:${READ_ONLY.join('|')}) \\{[^]*?^\\}\\n`, 'gm'), (_, type) =>
  type.replace(/^ {2}\w[\w. ]* (\w+) = \d+;\n/gm, (line, field) => (isNamed(field) ? line : '')));
// The console only reads events, so an enum of log.proto that no source names can be a number.
for (const { kind, name } of typesOf('log'))
  if (kind === 'enum' && !named.has(name)) files.log = files.log.replace(new RegExp(`\\b${name}(?= \\w+ = \\d+;)`, 'g'), 'int32');
for (let before, now; (now = Object.values(files).join('')) !== before; before = now) {
  const count = {};
  for (const word of now.match(/\w+/g)) count[word] = (count[word] ?? 0) + 1;
  rewrite(/^(?:message|enum) (\w+) \{(?:\}|[^]*?^\})\n/gm, (_, type, name) => (count[name] > 1 || named.has(name) ? type : ''));
}
// Every first load asks for the cluster's status. The other methods of that service move to ClusterAdminService in a
// file of their own, and screens/cluster/admin.ts gives them their real service name back.
let methods = '', messages = '';
files.cluster = files.cluster
  .replace(/^ {2}rpc (?!GetClusterStatus\()[^;{]*(;|\{[^}]*\})\n/gm, (rpc) => ((methods += rpc), ''))
  .replace(/^message (?!GetClusterStatus)\w+(?:Request|Response) \{(?:\}|[^]*?^\})\n/gm, (type) => ((messages += type), ''));
files.cluster_admin = `${files.cluster.split(/^service /m)[0]}import "watchfire/v1/cluster.proto";
service ClusterAdminService {\n${methods}}\n${messages}`;
// Every first load asks for the viewer's shifts and risks. ShellScheduleService has copies of these two methods and their
// messages, so that the rest of schedule.proto comes later. api/shellSchedules.ts gives it the real service name.
let copies = files.schedule.match(/^ {2}rpc List(?:UserShifts|Risks)\([^;{]*(;|\{[^}]*\})\n/gm).join('');
copies = `service ShellScheduleService {\n${copies}}\n`;
const uncopied = new Map([...files.schedule.matchAll(/^(?:message|enum) (\w+) \{(?:\}|[^]*?^\})\n/gm)].map(([type, name]) => [name, type]));
const copied = [];
for (let name; (name = [...uncopied.keys()].find((one) => new RegExp(`\\b${one}\\b`).test(copies))); uncopied.delete(name)) {
  copies += uncopied.get(name);
  copied.push(name);
}
files.shell_schedule = files.schedule.split(/^service /m)[0] + copies.replace(new RegExp(`\\b(${copied.join('|')})\\b`, 'g'), 'Shell$1');
// First loads need types of these files, but none of their methods: those move to FILE_service.proto.
for (const file of ['contact', 'vital']) {
  const head = files[file].split(/^(?:service|message|enum) /m)[0];
  let moved = '';
  files[file] = files[file].replace(/^(?:service \w+|message \w+(?:Request|Response)) \{(?:\}|[^]*?^\})\n/gm, (part) => ((moved += part), ''));
  files[`${file}_service`] = `${head}import "watchfire/v1/${file}.proto";\n${moved}`;
}
rewrite(IMPORT, (file, line, other) => (typesOf(other).some(({ name }) => new RegExp(`\\b${name}\\b`).test(files[file])) ? line : ''));
rewrite(/^import "google\/protobuf\/(\w+)\.proto";\n/gm, (file, line, other) =>
  (files[file].toLowerCase().includes(`google.protobuf.${other.replace('_', '')}`) ? line : ''));

for (const [file, text] of Object.entries(files)) writeFileSync(`${folder}/${file}.proto`, text);
