import { MASK } from '../model/values';
import { NodeDocument } from './node-document';

interface Kept {
  /** What the server had when the form was opened. */
  node: unknown;
  text: string;
}

/** Browsers write their storage to the disk. */
function hasSecret(document: NodeDocument): boolean {
  const { text } = document.draft();
  return document.layout.parts.some(part =>
    part.fields.some(({ key, schema }) => schema['x-yang-secret'] && text[key] && text[key] !== MASK),
  );
}

/** Keeps in this window what somebody has typed into a form and not sent: over a reload, a wrong click, the end of a session. */
export class Unsent {
  private readonly key: string;

  /** @param form whose it is and where: nobody sees what somebody else has typed */
  constructor(form: string) {
    this.key = `trimtab-unsent ${form}`;
  }

  /** Puts into `document`, which has what the server has now, what was typed before. Answers whether there was anything. */
  restore(document: NodeDocument, node: unknown): boolean {
    const text = sessionStorage.getItem(this.key);
    if (text === null) return false;
    const kept = JSON.parse(text) as Kept;
    document.restore(kept.node, kept.text);
    document.renew(node);
    return true;
  }

  keep(node: unknown, document: NodeDocument): void {
    if (!document.isChanged() || hasSecret(document)) return this.forget();
    try {
      sessionStorage.setItem(this.key, JSON.stringify({ node, text: document.text() } satisfies Kept));
    } catch {
      this.forget(); // the browser has no room for it
    }
  }

  forget(): void {
    sessionStorage.removeItem(this.key);
  }
}
