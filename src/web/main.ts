// SPDX-License-Identifier: Apache-2.0
import { mount } from 'svelte';
import { guardClicks } from './api/clicks';
import { watch } from './api/live';
import './api/outbox';
import { trimInput } from './api/trim';
import Shell from './shell/Shell.svelte';

watch();
guardClicks();
addEventListener('change', trimInput, true);
mount(Shell, { target: document.body });
if (matchMedia('(display-mode: standalone)').matches)
  import('./api/worker').then(({ startWorker }) => startWorker()).catch(() => undefined);
