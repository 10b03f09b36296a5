import { Problem } from '../../api/problem';
import { csvOf } from '../../model/sheet';

const BYTES_MAX = 20_000_000;

/** A file of rows as text: XLSX, or CSV in UTF-8, UTF-16 or Windows-1252. */
export async function textOfFile(file: File): Promise<string> {
  if (file.size > BYTES_MAX) throw Problem.local('The file is larger than 20 MB. Import it in parts.');
  const bytes = new Uint8Array(await file.arrayBuffer());
  const start = bytes[0] * 256 + bytes[1];
  if (start === 0x504b) return textOfXlsx(bytes);
  if (start === 0xd0cf) throw Problem.local('This is an XLS file, or one with a password. Save it as XLSX without one.');
  if (start === 0xfffe || start === 0xfeff) return new TextDecoder(start === 0xfffe ? 'utf-16le' : 'utf-16be').decode(bytes);
  try {
    return new TextDecoder('utf-8', { fatal: true }).decode(bytes);
  } catch {
    return new TextDecoder('windows-1252').decode(bytes);
  }
}

async function textOfXlsx(bytes: Uint8Array): Promise<string> {
  const { rowsOfXlsx } = await import('../../model/xlsx');
  try {
    return csvOf(rowsOfXlsx(bytes));
  } catch (error) {
    throw Problem.local(`The file cannot be read. ${(error as Error).message}`);
  }
}
