/** Cuts a text where its URLs may break: after the scheme, and before each further slash, dot or parameter. An IP address stays whole. */
export function urlPieces(text: string): { text: string; isOfUrl: boolean }[] {
  return text
    .split(/(\b[a-z][a-z\d+]{1,20}:\/\/\S{1,2000})/)
    .flatMap((part, index) =>
      (index % 2 ? part.split(/(?<=\/\/)|(?<![:/])(?=[/?&]\w|\.[a-z])/) : [part]).map(piece => ({ text: piece, isOfUrl: index % 2 === 1 })),
    )
    .filter(piece => piece.text);
}
