/** Replaces the browser's workers: a test sees the messages and sends the replies. */
export class FakeWorker extends EventTarget {
  static started: FakeWorker[] = [];
  readonly messages: unknown[] = [];
  ended = false;
  constructor() {
    super();
    FakeWorker.started.push(this);
  }
  postMessage(message: unknown): void {
    this.messages.push(message);
  }
  terminate(): void {
    this.ended = true;
  }
  reply(data: unknown): void {
    this.dispatchEvent(new MessageEvent('message', { data }));
  }
}
