import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Set;
import org.actornas.deploy.command.Nas;
import org.asciidoctor.Asciidoctor;
import org.asciidoctor.Attributes;
import org.asciidoctor.Options;
import picocli.AutoComplete;
import picocli.CommandLine;
import picocli.codegen.docgen.manpage.ManPageGenerator;

/**
 * Writes the man pages and the bash completion script to their standard locations in the
 * distribution's {@code share} folder.
 */
final class ShellFiles {
  private ShellFiles() {}

  public static void main(String[] arguments) throws Exception {
    Path share = Path.of(arguments[0]);
    CommandLine nas = Nas.commandLine();
    Path completions = Files.createDirectories(share.resolve("bash-completion/completions"));
    Files.writeString(completions.resolve("nas"), AutoComplete.bash("nas", nas));

    Path pages = Files.createDirectories(share.resolve("man/man1"));
    Options manPage =
        Options.builder()
            .backend("manpage")
            .standalone(true)
            // leaves out the date of the build
            .attributes(Attributes.builder().attribute("reproducible").build())
            .build();
    try (Asciidoctor asciidoctor = Asciidoctor.Factory.create()) {
      write(nas, pages, asciidoctor, manPage);
      for (CommandLine command : Set.copyOf(nas.getSubcommands().values())) {
        write(command, pages, asciidoctor, manPage);
      }
    }
  }

  private static void write(
      CommandLine command, Path pages, Asciidoctor asciidoctor, Options manPage) throws Exception {
    StringWriter text = new StringWriter();
    ManPageGenerator.writeSingleManPage(new PrintWriter(text), command.getCommandSpec());
    String name = command.getCommandSpec().qualifiedName("-");
    Files.writeString(
        pages.resolve(name + ".1"), asciidoctor.convert(text.toString(), manPage));
  }
}
