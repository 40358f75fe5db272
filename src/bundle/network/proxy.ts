import { printEnvFile } from '../../format/env-file.ts';
import { printSystemdUnit } from '../../format/systemd-unit.ts';
import { proxyFile, proxyVariables } from '../../design/site/proxy.ts';
import type { Exporter } from '../exporter.ts';
import { hostFile } from '../files.ts';

export const proxyDropIn = '/etc/systemd/system/containerd.service.d/http-proxy.conf';

/**
 * The HTTP proxy of the hosts. containerd pulls images through it, and install.sh installs packages.
 * kubeadm gets none, because it would pass it on to the API server.
 */
export const proxyExporter: Exporter = {
  id: 'http-proxy',
  title: { en: 'HTTP proxy' },
  export: ({ site, index, header }) => {
    const variables = proxyVariables(index, site);
    if (variables.length === 0) return { files: [], notes: [] };
    const used = site.hosts.filter(
      ({ loadBalancer, controlPlane, worker, etcd }) =>
        (loadBalancer ?? controlPlane ?? worker ?? etcd) !== undefined,
    );
    const environment = printEnvFile({
      heading: [
        header,
        'For containerd and package downloads. Not for kubeadm and the kubelet.',
        'Traffic inside the cluster must not go through the proxy.',
      ],
      variables,
    });
    const unit = printSystemdUnit({
      heading: [header],
      sections: [{ name: 'Service', entries: [{ key: 'EnvironmentFile', value: proxyFile }] }],
    });
    return {
      files: used.flatMap((at) => [
        hostFile(at, 'containerd', proxyFile, 'ini', environment),
        ...((at.controlPlane ?? at.worker) === undefined
          ? []
          : [hostFile(at, 'containerd', proxyDropIn, 'ini', unit)]),
      ]),
      notes: [],
    };
  },
};
