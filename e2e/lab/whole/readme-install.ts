/** Installs a cluster as a reader of “Config files” does: with only the commands of its README. */
import { copyFileSync } from 'node:fs';
import path from 'node:path';
import { balancerServicesOn } from '../../../src/bundle/config-files/host-steps.ts';
import { buildDesignBundleInSteps } from '../../../src/bundle/design-bundle.ts';
import { etcdInstallScript } from '../../../src/bundle/etcd/programs.ts';
import type { BundleFile } from '../../../src/bundle/exporter.ts';
import { zipBundle } from '../../../src/bundle/zip.ts';
import { runToEnd } from '../../../src/design/model/run-to-end.ts';
import { readZip } from '../../support/zip.ts';
import { writeFiles } from '../design.ts';
import { shellBlocks } from './chapters.ts';
import { bootMissing, operatorComputer, operatorFolder } from './company.ts';
import { publishName } from './people.ts';
import { lastLines, PlayFailure, type WholePlay, type WholeStage } from './stage.ts';

export function installFromReadme(stage: WholeStage): WholePlay {
  const { design, hosts } = stage;
  const run = async (): Promise<void> => {
    const bundle = runToEnd(
      buildDesignBundleInSteps(design.topology, 'en', { download: 'configs' }),
    );
    const files = readZip(Buffer.from(zipBundle(bundle)));
    const { outside, inside } = operatorFolder(hosts, `${design.name}-configs`);
    writeFiles(outside, files);
    await bootMissing(hosts, design);
    await installPackages(stage, bundle.files);
    await followSteps(stage, files.get('README.md')?.text ?? '', inside);
    copyFileSync(path.join(outside, 'private/kubeconfig'), path.join(hosts.folder, 'kubeconfig'));
  };
  return { title: `README of the config files of ${design.name}`, run, startsEmpty: true };
}

/** Installs the programs that the README leaves to its reader. This configures none of them. */
async function installPackages(stage: WholeStage, configs: readonly BundleFile[]): Promise<void> {
  const { site, files } = stage.design;
  const apt = 'apt-get update -q && DEBIAN_FRONTEND=noninteractive apt-get install -qy curl';
  const members = site.externalClusters.flatMap((each) => each.members.map(({ at }) => at));
  stage.say('  The hosts get their packages.');
  await Promise.all(
    site.hosts.map(async (at) => {
      const scripts = [
        [apt, ...balancerServicesOn(at, configs)].join(' '),
        (at.controlPlane ?? at.worker) && files.get('tools/packages.sh')?.text,
        members.includes(at) && files.get(`${at.folder}${etcdInstallScript}`)?.text,
      ];
      for (const script of scripts) if (script) await runOrFail(stage, at.name, script);
    }),
  );
}

async function followSteps(stage: WholeStage, readme: string, folder: string): Promise<void> {
  let printed = '';
  const valueOf = (flag: string) => new RegExp(`${flag} (\\S+)`).exec(printed)?.[1] ?? '';
  for (const step of readme.split(/^(?=\d+\. )/m).slice(1)) {
    const [title = ''] = step.split('\n', 1);
    stage.say(`  ${title.slice(0, 100)}`);
    const [block] = shellBlocks(step);
    if (block === undefined) {
      if (!/resolve to|DNS/.test(title)) throw new PlayFailure(`The lab cannot do: ${title}`);
      await publishName(stage, stage.design);
      continue;
    }
    const filled = block
      .replace("TOKEN=''", `TOKEN='${valueOf('--token')}'`)
      .replace("HASH=''", `HASH='${valueOf('--discovery-token-ca-cert-hash')}'`)
      .replace("KEY=''", `KEY='${valueOf('--certificate-key')}'`);
    const [, place = ''] = title.split('**');
    const named = Array.from(place.matchAll(/`([^`]+)`/g), ([, name = '']) => name);
    for (const name of named.length > 0 ? named : [operatorComputer.name]) {
      stage.record(`${name}$ ${block}\n`);
      printed += await runOrFail(
        stage,
        name,
        inOpenShell(named.length > 0 ? '/root' : folder, filled),
      );
    }
  }
}

/** Wraps a block so that it has the variables of the previous ones, as in a shell that stays open. */
function inOpenShell(folder: string, block: string): string {
  const saved = '/run/lab-shell';
  return `[ ! -e ${saved} ] || . ${saved}; set -a; trap 'export -p >${saved}' EXIT; cd ${folder}\n${block}`;
}

async function runOrFail(stage: WholeStage, name: string, script: string): Promise<string> {
  const child = stage.hosts.start(name, ['sh', '-c', script]);
  child.stdin?.end();
  const { status, output } = await stage.follow(child);
  if (status === 0) return output;
  throw new PlayFailure(`A command on ${name} ended with ${status}.\n${lastLines(output)}`);
}
