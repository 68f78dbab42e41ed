// SPDX-License-Identifier: Apache-2.0
// See README.md.
import { loadavg } from 'node:os';
import { setTimeout as sleep } from 'node:timers/promises';
import { sees, until, withCluster } from '../web/harness.mjs';

const EVENTS = 5000, SAMPLES = 200, PIXELS_A_FRAME = 300, AT_LEADER = process.argv[2] === '--at-leader';
const at = (values, share) => Math.round([...values].sort((a, b) => a - b)[Math.ceil(values.length * share) - 1]);

// In the page: notes when the frame with each sample has been painted.
function noteSamples() {
  const samples = {};
  window.painted = (sample) => (samples[sample] ??= Promise.withResolvers());
  new MutationObserver((changes) => {
    for (const { textContent } of changes.flatMap(({ addedNodes }) => [...addedNodes])) {
      const [, sample] = /sample (\d+)/.exec(textContent) ?? [];
      if (sample) requestAnimationFrame(() => setTimeout(() => window.painted(sample).resolve(Date.now())));
    }
  }).observe(document.querySelector('#timeline'), { childList: true, subtree: true });
}

// In the page: from the newest line to the oldest. Returns the time from each frame to the next.
async function scrollDown(pixels) {
  const log = document.scrollingElement, frames = [];
  const frame = () => new Promise(requestAnimationFrame);
  for (let last = await frame(); log.scrollHeight - log.scrollTop > log.clientHeight + 1; ) {
    log.scrollBy(0, pixels);
    const now = await frame();
    frames.push(now - last);
    last = now;
  }
  return frames;
}

await withCluster(async (cluster) => {
  const leader = await cluster.leader();
  const note = (text) => cluster.call('blake', 'IncidentService/AddNote', { incidentId: 'INC-1', text }, leader);
  await cluster.cli('blake', 'incident', 'declare', 'A long night');
  await Promise.all(Array.from({ length: EVENTS }, (_, i) => note(`note ${i}. ${'The replica is behind, and catches up. '.repeat(1 + (i % 4))}`)));
  const page = await cluster.open('chris', '/i/1', { at: cluster.nodes.find((node) => (node === leader) === AT_LEADER) });
  await sees(page, 'Live from');
  await until('the whole timeline', () => page.evaluate((count) => document.querySelectorAll('#timeline li').length > count, EVENTS));

  // The time that the page's thread has worked does not depend on what else the machine does.
  const devtools = await page.context().newCDPSession(page);
  await devtools.send('Performance.enable', { timeDomain: 'threadTicks' });
  const worked = async () => (await devtools.send('Performance.getMetrics')).metrics.find(({ name }) => name === 'TaskDuration').value * 1000;

  const delays = [], marks = [await worked()];
  await page.evaluate(noteSamples);
  for (let i = 0; i < SAMPLES; i++) {
    await sleep(50);
    const sent = Date.now();
    await note(`sample ${i}`);
    delays.push((await page.evaluate((sample) => window.painted(sample).promise, i)) - sent);
  }
  marks.push(await worked());
  const frames = await page.evaluate(scrollDown, PIXELS_A_FRAME);
  marks.push(await worked());

  console.log(`the page's thread works ${((marks[1] - marks[0]) / SAMPLES).toFixed(1)} ms for a note, ${((marks[2] - marks[1]) / frames.length).toFixed(1)} ms for a frame`);
  console.log(`from sending a note to its pixels at ${AT_LEADER ? 'the leader' : 'a follower'}: median ${at(delays, 0.5)} ms, p99 ${at(delays, 0.99)} ms (${SAMPLES} notes)`);
  console.log(`scrolling through ${EVENTS} events: ${frames.length} frames, median ${at(frames, 0.5)} ms, p99 ${at(frames, 0.99)} ms, longest ${at(frames, 1)} ms`);
  console.log(`pixels_p99_ms=${at(delays, 0.99)} frames_over_50_ms=${frames.filter((ms) => ms > 50.5).length} load=${loadavg()[0].toFixed(1)}`);
});
