// SPDX-License-Identifier: Apache-2.0
// A company of 40 people, with a team that has a weekly and a daily rotation.
import { receiver } from './harness.mjs';

const NAMES = `Lena Fischer, Tomás Núñez, Olivia Brown, Wei Zhang, Priya Raman, Hiroshi Tanaka, Jack Wilson, Sam Carter,
  Alexandra Konstantinidou, Dana Novak, Blake Turner, Chris Okafor, Maria Keller, Noor Aziz, Felix Braun, Ingrid Larsen,
  Mateo Rossi, Aisha Khan, Jonas Weber, Sofia Petrova, Daniel Kim, Emma Dubois, Lucas Silva, Yuki Sato, Omar Haddad,
  Grace Lee, Piotr Nowak, Chloe Martin, Arjun Mehta, Hannah Cohen, Diego Torres, Mei Lin, Kofi Mensah, Elena Popescu,
  Liam Murphy, Zara Ali, Viktor Horvat, Nina Jansen, Ethan Clark`.split(/,\s+/);
const idOf = (name) => name.split(' ')[0].toLowerCase().replace('á', 'a');
export const USERS = NAMES.map(idOf);

// The first `pageable` people get a contact method. Tests can log in as ricardo, lena and tomas.
export async function fortyPeople(server, pageable = 9) {
  const hook = await receiver(),
    call = (method, request) => server.call('ricardo', method, request);
  const rotation = (name, display_name, unit, users) => ({
    name,
    display_name,
    owner_team: 'platform',
    time_zone: 'UTC',
    layers: [{ users, unit, first_handover: '2026-01-05T09:00' }],
  });
  await server.cli('ricardo', 'user', 'set', 'ricardo', 'admin', '--display', 'Ricardo Alves');
  await server.apply({
    providers: [{ name: 'hook', channel: 'webhook', url: hook.url }],
    users: NAMES.map((name) => ({ name: idOf(name), display_name: name })),
    teams: [{ name: 'platform', display_name: 'Platform', members: ['ricardo', ...USERS.slice(0, 12)] }],
    schedules: [
      rotation('database', 'Database', 'week', USERS.slice(6, 9)),
      rotation('support', 'Support', 'day', USERS.slice(3, 7)),
    ],
  });
  for (const name of NAMES.slice(0, 2)) await server.addUser(idOf(name), 'responder', name);
  for (const user of ['ricardo', ...USERS.slice(0, pageable)]) {
    const { contact } = await call('ContactService/CreateContact', {
      contact: { user, channel: 'CHANNEL_WEBHOOK', address: user },
    });
    await call('ContactService/VerifyContact', {
      contactId: contact.id,
      code: /\b\d{6}\b/.exec((await hook.take('code')).title)[0],
    });
  }
  return { call, hook };
}
