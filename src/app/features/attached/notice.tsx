import { useState } from 'react';
import { mixedAmong } from '../../store/attached/addresses.js';
import type { Attachment, Notice } from '../../store/attached/attachment.js';
import { useAttachment, useView } from './use-attachment.js';
import { useLiveWords } from './words.js';

/** The reason why an action on a real node failed. */
export function AttachedNotice() {
  const attachment = useAttachment();
  return attachment === null ? null : <NoticeOf attachment={attachment} />;
}

function NoticeOf({ attachment }: { readonly attachment: Attachment }) {
  const words = useLiveWords().notices;
  const notice = useView(attachment, (state) => state.notice);
  const mixed = mixedAmong(useView(attachment, (state) => state.nodes));
  const [isWarned, setWarned] = useState(false);
  if (notice === null) {
    return mixed === null || isWarned ? null : (
      <div className="complaint" role="alert">
        <p>{words.mixed(...mixed)}</p>
        <button type="button" onClick={() => setWarned(true)}>
          {words.dismiss}
        </button>
      </div>
    );
  }
  return (
    <div className="complaint" role="alert">
      <p>
        {notice.kind !== 'unfinished' && <b>{words.title}. </b>}
        {sentence(notice, words)} {'reason' in notice && <q lang="en">{notice.reason}</q>}
      </p>
      <button type="button" onClick={() => attachment.tell(null)}>
        {words.dismiss}
      </button>
    </div>
  );
}

function sentence(notice: Notice, words: ReturnType<typeof useLiveWords>['notices']): string {
  return 'node' in notice ? words[notice.kind](notice.node) : words[notice.kind];
}
