import { describe, expect, it } from 'vitest';
import { renderMessage } from '../../../design/model/message.ts';
import { shownRows, valueProblem } from './subject.ts';

describe('valueProblem', () => {
  it('refuses invalid values and names the limit', () => {
    const problem = valueProblem('load-balancer', 'port', 70_000);
    expect(problem && renderMessage(problem, 'en')).toBe('Must be at most 65535.');
    expect(valueProblem('host', 'name', 'x'.repeat(513))).toBeDefined();
    expect(valueProblem('etcd-cluster', 'heartbeatInterval', 1.5)).toBeDefined();
    expect(valueProblem('cluster', 'kubernetesVersion', 'v1.35.0')).toBeDefined();
  });

  it('accepts a value that a rule reports', () => {
    expect(valueProblem('host', 'addresses', ['no address'])).toBeUndefined();
    expect(valueProblem('vip', 'virtualRouterId', 300)).toBeUndefined();
  });
});

describe('shownRows', () => {
  const names = (elements: readonly { software: string }[]): string[] =>
    shownRows('load-balancer', elements).map(([name]) => name);

  it('leaves out what does not matter, and what several elements cannot share', () => {
    const [haproxy, nginx] = [{ software: 'haproxy' }, { software: 'nginx' }];
    expect(names([haproxy])).toEqual(expect.arrayContaining(['priority', 'checkInterval']));
    expect(names([nginx])).not.toContain('checkInterval');
    expect(names([haproxy, haproxy])).not.toContain('priority');
    expect(names([haproxy, nginx])).not.toContain('checkInterval');
  });
});
