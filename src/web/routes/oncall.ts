// SPDX-License-Identifier: Apache-2.0
import { paths } from '$proto/kind_paths';
import type { Screen } from '../shell/screens';

const editor = () => import('../screens/oncall/editor');
const policies = () => import('../screens/policies/policies');

export default [
  {
    path: paths.schedule,
    load: () => import('../screens/OnCall.svelte'),
    section: 'oncall',
    title: 'Timeline',
    order: 0,
    key: 'o',
  },
  {
    path: '/schedules',
    load: () => import('../screens/Schedules.svelte'),
    section: 'oncall',
    title: 'Schedules',
    order: 5,
  },
  { path: '/oncall/new', load: editor, section: 'oncall' },
  {
    path: '/oncall/settings/commanders',
    load: () => import('../screens/oncall/Commanders.svelte'),
    section: 'oncall',
    title: 'Commander rotation',
    order: 20,
  },
  { path: '/oncall/*/edit', load: editor, section: 'oncall' },
  { path: '/oncall/*', load: () => import('../screens/Schedule.svelte'), section: 'oncall' },
  {
    path: '/time-off',
    load: () => import('../screens/oncall/TimeOffList.svelte'),
    section: 'oncall',
    title: 'Time off',
    order: 15,
  },
  { path: paths.policy, load: policies, section: 'oncall', title: 'Escalation policies', order: 10 },
  { path: '/policies/*', load: policies, section: 'oncall' },
] satisfies Screen[];
