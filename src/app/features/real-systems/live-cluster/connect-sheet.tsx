import { useCallback, useEffect, useRef, useState } from 'react';
import type { LiveClusterWords } from '../../../../i18n/en/live-cluster.js';
import {
  hasRemoteAddress,
  type AttachProblem,
} from '../../../store/live-cluster/node-addresses.js';
import { attachToCluster } from '../../../store/live-cluster/attach-to-cluster.js';
import { useApp, useAppState, useWords } from '../../../ui/app-context.js';
import { Form } from '../../../ui/form.js';
import { FormPage } from '../../../ui/form-page.js';
import { textDraftKey } from '../../../store/state/drafts.js';
import { usePersistedDraft } from '../../../ui/use-draft.js';
import { useLiveClusterWords } from './words.js';
import './live-cluster.css';

export function ConnectSheet() {
  const addresses = useAppState((state) => state.attachOffer);
  return <ConnectForm key={addresses} initialAddresses={addresses} />;
}

/**
 * Asks for the addresses of real nodes and attaches the page. Initial addresses on this computer are tried at once; any
 * others need a click.
 */
function ConnectForm({ initialAddresses }: { readonly initialAddresses: string }) {
  const words = useLiveClusterWords();
  const { sheets } = useWords();
  const { raftarium } = useApp();
  // Save the typed text under a separate key for each link, so that earlier input does not replace the link's addresses
  // in the field.
  const [text = initialAddresses, setText] = usePersistedDraft(
    textDraftKey(`connect.${initialAddresses}`),
  );
  const [busy, setBusy] = useState<'looking' | 'permission' | null>(null);
  const [problem, setProblem] = useState<AttachProblem | null>(null);
  const needsConfirmation = hasRemoteAddress(initialAddresses);
  const hasTried = useRef(false);

  const tryAttach = useCallback(
    async (addresses: string) => {
      setBusy('looking');
      setProblem(null);
      const attachProblem = await attachToCluster(raftarium, addresses, () =>
        setBusy('permission'),
      );
      setBusy(null);
      setProblem(attachProblem);
    },
    [raftarium],
  );

  useEffect(() => {
    if (initialAddresses === '' || needsConfirmation || hasTried.current) return;
    hasTried.current = true;
    void tryAttach(initialAddresses);
  }, [needsConfirmation, tryAttach, initialAddresses]);

  function submit(): void {
    if (busy === null) void tryAttach(text);
  }

  function describeStatus(): string {
    if (busy !== null) return words.sheet[busy];
    if (problem !== null) return formatProblem(problem, words.problems);
    return needsConfirmation && text === initialAddresses ? words.sheet.asks : words.sheet.note;
  }

  return (
    <FormPage className="connect" title={sheets.connect} intro={words.sheet.intro}>
      <Form className="form-card row" onSubmit={submit}>
        <label className="field-label" htmlFor="attach-to">
          {words.sheet.label}
        </label>
        <input
          className="code-field"
          id="attach-to"
          value={text}
          placeholder="127.0.0.1:7001"
          spellCheck={false}
          autoComplete="off"
          autoCapitalize="off"
          aria-invalid={problem !== null}
          aria-describedby="attach-note"
          onChange={(event) => {
            setText(event.target.value);
            setProblem(null);
          }}
        />
        <button type="submit" className="primary" disabled={busy !== null}>
          {words.sheet.attach}
        </button>
        <p id="attach-note" className={problem === null ? 'note' : 'warning'} role="status">
          {describeStatus()}
        </p>
      </Form>
    </FormPage>
  );
}

function formatProblem(problem: AttachProblem, words: LiveClusterWords['problems']): string {
  switch (problem.kind) {
    case 'no-address':
    case 'not-allowed':
    case 'opened-as-file':
      return words[problem.kind];
    case 'bad-address':
      return words[problem.kind](problem.text);
    case 'too-many':
      return words[problem.kind](problem.most);
    case 'nobody-answers':
    case 'mixed-content':
      return words[problem.kind](window.location.origin);
    case 'no-node':
    case 'stranger':
      return words[problem.kind](problem.address);
    case 'same-node':
      return words[problem.kind](problem.id, ...problem.addresses);
  }
}
