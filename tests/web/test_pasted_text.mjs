// SPDX-License-Identifier: Apache-2.0
// How the console reads pasted lists and tables of people, without a browser.
import assert from 'node:assert/strict';
import { registerHooks } from 'node:module';

// The console's imports have no extension.
registerHooks({ resolve: (name, context, next) => next(/^\.\/\w+$/.test(name) ? `${name}.ts` : name, context) });
// The copy that build.sh makes, because it lies beside the packages.
const { readPasted } = await import('../../.build/web/src/screens/people/pasted.ts');

const read = (text, layout) =>
  readPasted(text, layout).entries.map(({ fullName, email, problem }) =>
    problem ? 'flagged' : `${fullName} ${email}`.trim(),
  );

const NOOR = 'Noor Aziz noor@example.org',
  FELIX = 'Felix Braun felix@example.org',
  BO = 'Bo Li',
  FLAGGED = 'flagged';
for (const [pasted, ...invited] of [
  ['Name,Email\nNoor Aziz,noor@example.org\nFelix Braun,felix@example.org', NOOR, FELIX],
  ['Staff\n\nE-Mail;Team;First name;Last name\nn@example.org;Web;Noor;Aziz\n;;;', 'Noor Aziz n@example.org'],
  ['Felix\tBraun\tfelix@example.org\t+49 30 1234\nnoor@example.org;Noor Aziz', FELIX, FLAGGED],
  ['Aziz, Noor <noor@example.org>', 'Aziz, Noor noor@example.org'],
  [
    'Aziz, Noor <noor@example.org>; Braun, Felix <felix@example.org>;',
    'Aziz, Noor noor@example.org',
    'Braun, Felix felix@example.org',
  ],
  ['noor@example.org felix@example.org,bo@example.org', 'noor@example.org', 'felix@example.org', 'bo@example.org'],
  ['Sam Lee, Kim Park', 'Sam Lee', 'Kim Park'],
  ['1. Noor Aziz <noor@example.org>\n2) Felix Braun: felix@example.org', NOOR, FELIX],
  // Another column's address is nobody's login.
  ['Name\tEmail\tManager\nBo Li\t\tboss@example.org\nNoor Aziz\tnoor@example.org\tboss@example.org', BO, NOOR],
  ['Name,Manager email,Office email\nBo Li,boss@example.org,\nNoor Aziz,boss@example.org,noor@example.org', BO, NOOR],
  ['Name,Manager,Email\nBo, Li,boss@example.org,bo@example.org', FLAGGED],
  ['Bo Li\t\tboss@example.org\nNoor Aziz\tnoor@example.org\tboss@example.org', BO, NOOR],
  ['Name\tManager\nBo Li\tboss@example.org', BO],
  ['Bo Li\t\tboss@example.org\nNoor Aziz\tnoor@example.org\tBig Boss <boss@example.org>', BO, NOOR],
  [
    'Noor Aziz\tnoor@example.org\tboss@example.org\nBo Li\t\tboss@example.org\nFelix Braun <felix@example.org>',
    NOOR,
    BO,
    FELIX,
  ],
  // A department before the name.
  [
    'SRE\tNoor Aziz\tnoor@example.org\nCustomer Support\tFelix Braun\tfelix@example.org\nCustomer Support\tMax Roth\tmr7@example.org',
    NOOR,
    FELIX,
    'Max Roth mr7@example.org',
  ],
  ['Customer Support, Noor Aziz, noor@example.org', NOOR],
  ['Web,Noor,Aziz,noor@example.org\nWeb,Felix,Braun,felix@example.org', NOOR, FELIX],
  ['Noor,Aziz,Web,naziz@example.org', 'Noor Aziz naziz@example.org'],
  ['IT Ops;Sam Smith;smith@example.org', 'Sam Smith smith@example.org'],
  // Unknown headings.
  ['Kollege;Chef;Kontakt\nBo\tLi;boss@example.org;\nNoor Aziz;boss@example.org;noor@example.org', BO, NOOR],
  ['Wer,Was,Chef,Wo\nBo Li,R&amp;D,boss@example.org,\nNoor Aziz,Web,boss@example.org,noor@example.org', BO, NOOR],
  ['First Name [Required],Last Name [Required],Email Address [Required]\nNoor,Aziz,noor@example.org', NOOR],
  ['Kollege;Chef;Kontakt\nBo Li;boss@example.org;\nNoor Aziz;boss@example.org;noor@example.org', BO, NOOR],
  ['Mails of the team\nnoor.aziz@example.org', 'noor.aziz@example.org'],
  ['Bo Li,n/a\nNoor Aziz,noor@example.org', BO, NOOR],
  ['Noor Aziz,noor@example.org\nLee, Sam', NOOR, FLAGGED],
  // User names and staff numbers are no names.
  ['Username\tFull name\tEmail\nnaziz\tNoor Aziz\tnoor@example.org', NOOR],
  ['Employee\tName\tEmail\n1001\tNoor Aziz\tnoor@example.org', NOOR],
  ['Name;Vorname;E-Mail\nAziz;Noor;noor@example.org', NOOR],
  [
    'SRE\tKai Berg\tkb@example.org\nCustomer Support\tLea Fox\tlf@example.org',
    'Kai Berg kb@example.org',
    'Lea Fox lf@example.org',
  ],
  [
    'SRE\tKai Berg\tu1@example.org\nCustomer Support\tLea Fox\tu2@example.org',
    'Kai Berg u1@example.org',
    'Lea Fox u2@example.org',
  ],
  ['Mary Ann\tSmith\tmary.smith@example.org', 'Mary Ann Smith mary.smith@example.org'],
  [
    'Berg,Kai,kai.berg@example.org\nFox,Lea,lfox@example.org',
    'Kai Berg kai.berg@example.org',
    'Lea Fox lfox@example.org',
  ],
  // Quoting.
  [
    '\ufeffsep=,\r\nName,Note,Email\r\n"Aziz, Noor","two\r\nlines, ""quoted""",noor@example.org\r\n',
    'Aziz, Noor noor@example.org',
  ],
  ['Name,Email\nNoor Aziz,noor@example.org\n"Bo Li,bo@example.org\nKai,kai@example.org', NOOR, FLAGGED],
  ['"Braun, Felix" <felix@example.org>, \'noor@example.org\'', 'Braun, Felix felix@example.org', 'noor@example.org'],
  ["Sean O'Neil\tsean.o'neil+ops@bücher.example", "Sean O'Neil sean.o'neil+ops@bücher.example"],
  // A part of a cell is somebody else's address.
  ['Sara Wu\tsara wu@example.org\nNoor Aziz\tnoor@example.org', FLAGGED, NOOR],
  ['Sara Wu,sara.example.org\nNoor Aziz,noor@example.org', FLAGGED, NOOR],
  ['Name\tEmail\nKai Berg\tkai@example,org', FLAGGED],
  ['Name\tEmail\nKai Berg\tkai@example.org; boss@example.org', FLAGGED],
  // A remark, or another person's name, beside the address.
  ...[
    'manager: boss@example.org',
    'Manager (manager@example.org)',
    'Line Manager - boss@example.org',
    'lead@example.org (his manager)',
    'old@example.org (do not use)',
    'old@example.org (Old address)',
  ].flatMap((cell) => [
    [cell, FLAGGED],
    [`Email\n${cell}`, FLAGGED],
    [`Name,Email\nGil Oh,${cell}\nNoor Aziz,noor@example.org`, FLAGGED, NOOR],
    [`Gil Oh\t${cell}\nNoor Aziz\tnoor@example.org`, FLAGGED, NOOR],
  ]),
  ['Name,Email\nGil Oh,Max Chief <chief@example.org>\nNoor Aziz,Noor Aziz <noor@example.org>', FLAGGED, NOOR],
  ['Gil Oh\tchief@example.org (Max Chief)\nNoor Aziz\tAziz, Noor <noor@example.org>', FLAGGED, NOOR],
  ['Email\nNoor Aziz <noor@example.org>\nfelix@example.org (Felix Braun)', NOOR, FELIX],
  ['sara wu@example.org', FLAGGED],
  ['Sara Wu <sara wu@example.org>', FLAGGED],
  ['kai@example,org', FLAGGED],
  ['noor@example.org, kai@example,org', 'noor@example.org', FLAGGED],
])
  assert.deepEqual(read(pasted), invited, pasted);

// A layout that the admin has chosen is followed, whatever the cells suggest.
assert.deepEqual(
  read('Name,Email\nNoor Aziz,noor@example.org,Bo Li,bo@example.org', {
    delimiter: ',',
    hasHeadings: false,
    uses: ['', '', 'full', 'email'],
  }),
  [FLAGGED, 'Bo Li bo@example.org'],
);
