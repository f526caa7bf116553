package io.setkeeper.server.train;

import java.io.IOException;
import java.lang.classfile.ClassFile;
import java.lang.classfile.ClassFileVersion;
import java.lang.classfile.ClassHierarchyResolver;
import java.lang.classfile.ClassModel;
import java.lang.classfile.ClassTransform;
import java.lang.classfile.CodeTransform;
import java.nio.file.Path;
import java.util.Optional;
import java.util.zip.ZipFile;

/**
 * The conversion of classes that were compiled for Java 5, as picocli's are. They have no stack
 * maps, so a cache leaves them out, and each start reads and verifies them again. The conversion
 * adds the stack maps, and keeps the instructions.
 */
public final class OldClasses {

  private static final String NOTICE = "Setkeeper's build has added stack maps to these classes.";

  private OldClasses() {}

  /** Converts a jar of this process's class path, unless that was done before. */
  public static void convert(Path jar) throws IOException {
    try (ZipFile old = new ZipFile(jar.toFile())) {
      if (!NOTICE.equals(old.getComment())) {
        convert(old);
      }
    }
  }

  private static void convert(ZipFile old) throws IOException {
    ClassFile classes =
        ClassFile.of(
            ClassFile.StackMapsOption.GENERATE_STACK_MAPS,
            ClassFile.ClassHierarchyResolverOption.of(
                ClassHierarchyResolver.ofResourceParsing(OldClasses.class.getClassLoader())
                    .cached()));
    JarEdit.apply(
        old,
        NOTICE,
        (name, bytes) ->
            Optional.of(name.endsWith(".class") ? withStackMaps(classes, bytes) : bytes));
  }

  private static byte[] withStackMaps(ClassFile classes, byte[] bytes) {
    ClassModel model = classes.parse(bytes);
    if (model.majorVersion() >= ClassFile.JAVA_6_VERSION) {
      return bytes;
    }
    ClassFileVersion java7 = ClassFileVersion.of(ClassFile.JAVA_7_VERSION, 0);
    ClassTransform newer = (to, part) -> to.with(part instanceof ClassFileVersion ? java7 : part);
    return classes.transformClass(
        model, newer.andThen(ClassTransform.transformingMethodBodies(CodeTransform.ACCEPT_ALL)));
  }
}
