import { expect, it } from 'vitest';
import { etcdCliTexts } from '../../../src/node/etcd/cli-texts.js';
import { parseOsRelease } from '../../../src/node/etcd/find-etcd.js';

it.each([
  ['ID=debian', 'apt install etcd-server etcd-client'],
  ['ID=linuxmint\nID_LIKE="ubuntu debian"', 'apt install etcd-server etcd-client'],
  ['ID=fedora', 'dnf install etcd'],
  ['ID="rocky"\nID_LIKE="rhel centos fedora"', 'etcd/releases'],
])('The advice for installing etcd on %j is “%s”', (release, advice) => {
  expect(etcdCliTexts.notInstalled(parseOsRelease(`${release}\n`))).toContain(advice);
});
