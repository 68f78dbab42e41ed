// SPDX-License-Identifier: Apache-2.0
// Starts the service worker (worker.js). Only an installed console and a device that is paged have one.

declare const trustedTypes: { createPolicy(name: string, rules: object): { createScriptURL(url: string): string } } | undefined;

const PATH = '/worker.js';
const address = typeof trustedTypes === 'undefined' ? PATH : trustedTypes.createPolicy('worker', { createScriptURL: () => PATH }).createScriptURL(PATH);

export async function startWorker() {
  await navigator.serviceWorker.register(address);
  return navigator.serviceWorker.ready;
}
