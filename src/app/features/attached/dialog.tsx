import { useCallback, useEffect, useRef, useState, type SyntheticEvent } from 'react';
import type { LiveWords } from '../../../i18n/en/live.js';
import { leadsAway, type AttachProblem } from '../../store/attached/addresses.js';
import { attach } from '../../store/attached/attach.js';
import { useApp, useMessages } from '../../ui/app-context.js';
import { Dialog } from '../../ui/dialog.js';
import { useLiveWords } from './words.js';
import './attached.css';

/**
 * Asks for the addresses of real nodes and attaches the page. Initial addresses on this computer are tried at once; any
 * others need a click.
 */
export function AttachDialog({ offered }: { readonly offered: string }) {
  const words = useLiveWords();
  const { close } = useMessages().help;
  const { raftarium } = useApp();
  const [text, setText] = useState(offered);
  const [busy, setBusy] = useState<'looking' | 'permission' | null>(null);
  const [problem, setProblem] = useState<AttachProblem | null>(null);
  const asks = leadsAway(offered);
  const tried = useRef(false);
  const input = useRef<HTMLInputElement>(null);

  const look = useCallback(
    async (addresses: string) => {
      setBusy('looking');
      setProblem(null);
      const found = await attach(raftarium, addresses, () => setBusy('permission'));
      setBusy(null);
      setProblem(found);
      if (found === null) raftarium.offer(null);
    },
    [raftarium],
  );

  useEffect(() => input.current?.focus(), []);

  useEffect(() => {
    if (offered === '' || asks || tried.current) return;
    tried.current = true;
    void look(offered);
  }, [asks, look, offered]);

  function submit(event: SyntheticEvent): void {
    event.preventDefault();
    if (busy === null) void look(text);
  }

  return (
    <Dialog
      title={words.dialog.title}
      close={close}
      className="attach"
      onClose={() => raftarium.offer(null)}
    >
      <p>{words.dialog.intro}</p>
      <form onSubmit={submit} noValidate>
        <label htmlFor="attach-to">{words.dialog.label}</label>
        <input
          id="attach-to"
          ref={input}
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
          {words.dialog.attach}
        </button>
      </form>
      <p id="attach-note" className={problem === null ? 'note' : 'panic'} role="status">
        {busy !== null
          ? words.dialog[busy]
          : problem === null
            ? asks && text === offered
              ? words.dialog.asks
              : words.dialog.note
            : sentence(problem, words.problems)}
      </p>
    </Dialog>
  );
}

function sentence(problem: AttachProblem, words: LiveWords['problems']): string {
  switch (problem.kind) {
    case 'no-address':
    case 'not-allowed':
      return words[problem.kind];
    case 'bad-address':
      return words[problem.kind](problem.text);
    case 'too-many':
      return words[problem.kind](problem.most);
    case 'nobody-answers':
      return words[problem.kind](window.location.origin);
    case 'no-node':
    case 'stranger':
      return words[problem.kind](problem.address);
    case 'same-node':
      return words[problem.kind](problem.id, ...problem.addresses);
  }
}
