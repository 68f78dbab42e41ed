// SPDX-License-Identifier: Apache-2.0
import { ActorKind, Role } from '$proto/common_pb';
import { UserService } from '$proto/user_pb';
import { client } from '../../api/client';
import { searchedSource, type Source } from '../../forms/sources';
import { nameOf } from '../../shell/who.svelte';

// The people who can be paged, for pickers.
export const responderSource: Source = {
  ...searchedSource(
    'responders',
    (page) => client(UserService).listUsers({ ...page, kind: ActorKind.USER }),
    ({ users }) => users.filter(({ role }) => role >= Role.RESPONDER),
  ),
  label: nameOf,
};
