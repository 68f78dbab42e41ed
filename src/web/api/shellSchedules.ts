// SPDX-License-Identifier: Apache-2.0
// The two methods of ScheduleService that every screen calls. slim.js copies them, so that the others stay out of the first load.
import { ShellScheduleService } from '$proto/shell_schedule_pb';
import { client } from './client';

export const shellSchedules = client(Object.assign(ShellScheduleService, { typeName: 'watchfire.v1.ScheduleService' }));
