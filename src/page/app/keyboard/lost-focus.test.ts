// @vitest-environment jsdom
import { expect, it, onTestFinished, vi } from 'vitest';
import { watchForLostFocus } from './lost-focus.ts';

/** Presses the answer of a verdict line, and removes it only after the key has been handled. */
async function pressAnswerThatLeavesLate(meanwhile: () => void): Promise<Element> {
  const line = document.createElement('section');
  line.dataset['region'] = '';
  const [verdict, answer] = [document.createElement('button'), document.createElement('button')];
  for (const each of [verdict, answer])
    each.getClientRects = () => (each.isConnected ? [{}] : []) as unknown as DOMRectList;
  line.append(verdict, answer);
  document.body.append(line);
  vi.useFakeTimers({ toFake: ['setTimeout', 'requestAnimationFrame'] });
  const stop = watchForLostFocus();
  onTestFinished(() => {
    stop();
    line.remove();
    vi.useRealTimers();
  });
  answer.focus();
  answer.dispatchEvent(new KeyboardEvent('keyup', { key: 'Enter', bubbles: true }));
  await vi.runAllTimersAsync();
  meanwhile();
  answer.remove();
  await Promise.resolve();
  return verdict;
}

it('focuses the verdict when a pressed answer is removed some time later', async () => {
  const verdict = await pressAnswerThatLeavesLate(() => undefined);
  expect(document.activeElement).toBe(verdict);
});

it('leaves the focus alone once the user has taken the pointer', async () => {
  await pressAnswerThatLeavesLate(() => dispatchEvent(new Event('pointerdown')));
  expect(document.activeElement).toBe(document.body);
});
