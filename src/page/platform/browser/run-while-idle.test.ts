import { afterEach, beforeEach, expect, test, vi } from 'vitest';
import { idlePause, runWhileIdle } from './run-while-idle.ts';

const page = new EventTarget();
const send = (type: string, fields = {}) =>
  page.dispatchEvent(Object.assign(new Event(type), fields));
const wait = (pauses: number) => vi.advanceTimersByTimeAsync(pauses * idlePause);
const newStep = () => vi.fn<() => Promise<void>>(() => Promise.resolve());

beforeEach(() => {
  vi.useFakeTimers();
  vi.stubGlobal('addEventListener', page.addEventListener.bind(page));
  vi.stubGlobal('removeEventListener', page.removeEventListener.bind(page));
});
afterEach(() => {
  vi.useRealTimers();
  vi.unstubAllGlobals();
});

test('waits until the page is ready and the user stops typing', async () => {
  const step = newStep();
  let isReady = false;
  void runWhileIdle([step], () => isReady);
  await wait(5);
  isReady = true;
  for (let key = 0; key < 10; key += 1) {
    send('keydown');
    await wait(0.5);
  }
  expect(step).not.toHaveBeenCalled();
  await wait(2);
  expect(step).toHaveBeenCalledOnce();
});

test('holds the next step back during a drag, even if the pointer rests', async () => {
  const step = newStep();
  void runWhileIdle([() => Promise.resolve(send('pointerdown', { buttons: 1 })), step], () => true);
  await wait(10);
  expect(step).not.toHaveBeenCalled();
  send('pointerup', { buttons: 0 });
  await wait(2);
  expect(step).toHaveBeenCalledOnce();
});
