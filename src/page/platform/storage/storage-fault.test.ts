import { expect, it } from 'vitest';
import { renderMessage } from '../../../design/model/message.ts';
import { storageErrorMessage } from './storage-fault.ts';

it.each([
  [new DOMException('x', 'QuotaExceededError'), 'storage is full', '空间已满'],
  [new DOMException('x', 'SecurityError'), 'storage is blocked', '不允许'],
  [new DOMException('x', 'VersionError'), 'a newer version of Quorate', '更新版本'],
  [new DOMException('x', 'UnknownError'), 'cookie and site data settings', 'Cookie'],
  [new TypeError('odd'), 'TypeError: odd', 'TypeError: odd'],
  ['nothing', 'nothing', 'nothing'],
])('explains a storage error: %s', (error, en, zh) => {
  expect(renderMessage(storageErrorMessage(error), 'en')).toContain(en);
  expect(renderMessage(storageErrorMessage(error), 'zh')).toContain(zh);
});
